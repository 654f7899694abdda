namespace KvNode.Storage.State;

/// <summary>What an index knows of its old tombstones without a listing.</summary>
/// <param name="Due">The parts of the index that a collection has to list, in hash order.</param>
/// <param name="Backlog">The tombstones below the cutoff. Those of a part that was never listed are left out.</param>
/// <param name="Unsettled">At least this many of them are not below their partition's settled version.</param>
internal sealed record DueTombstones(IReadOnlyList<BranchRun> Due, long Backlog, long Unsettled);

/// <summary>Adjacent branches of one partition's tree, each named by the top 12 bits of its keys' hashes.</summary>
/// <param name="Last">Included.</param>
/// <param name="Below">The partition's settled version at the time of the survey.</param>
internal readonly record struct BranchRun(int Partition, int First, int Last, Version Below);
