namespace KvMessages.Admin;

/// <summary>The client requests that a node has carried out since its start.</summary>
/// <param name="Slow">The requests that took longer than the node's <c>kv.repair.slow-request</c>.</param>
public readonly record struct RequestTally(long Requests, long Slow);
