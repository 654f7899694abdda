namespace KvMessages.Admin;

/// <summary>Counts the read repairs, hedged reads and late requests of one node.</summary>
/// <param name="WriteBacks">Newer entries that reads gave to a replica which lacked them.</param>
/// <param name="Hedges">Replicas that were asked since another one was slow.</param>
/// <param name="Comparisons">Replicas that a read asked for comparison after it had answered its client.</param>
/// <param name="LateRequests">Requests to this node's replicas that were dropped, since their deadline had passed.
/// </param>
public sealed record RepairReport(long WriteBacks, long Hedges, long Comparisons, long LateRequests);
