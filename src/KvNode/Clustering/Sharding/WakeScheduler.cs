namespace KvNode.Clustering.Sharding;

/// <summary>Tells a partition's scheduler to see whether work is due. It never leaves the process.</summary>
internal sealed record WakeScheduler(int Partition);
