namespace KvCluster.Tests.Snapshots;

/// <summary>A ring in which no node has all keys.</summary>
public sealed class SixNodes : IAsyncLifetime
{
    private static readonly string[] ThreeCopies = ["--set", "kv.replication.default-from=3"];

    internal Cluster Cluster { get; } = Cluster.Of(6);

    public Task InitializeAsync() => StartStopped();

    public Task StartStopped()
    {
        foreach (var node in Cluster.Nodes.Where(node => !node.IsRunning))
            Cluster.Launch(node, ThreeCopies);
        return Task.WhenAll(Cluster.Nodes.Select(node => node.WaitUntilReady()));
    }

    public Task DisposeAsync()
    {
        Cluster.Dispose();
        return Task.CompletedTask;
    }
}
