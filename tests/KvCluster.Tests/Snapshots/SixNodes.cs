namespace KvCluster.Tests.Snapshots;

/// <summary>A ring of another size than the usual one, so its keys are placed differently.</summary>
public sealed class SixNodes() : RingFixture(new() { Nodes = 6, JoinsCluster = false });
