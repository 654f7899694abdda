namespace KvCluster.Tests.Defaults;

/// <summary>
/// The usual ring with the time limits that users run. The build script runs this namespace alone, since those
/// limits take a stall of a second for a failure. A test that stops a node starts it again.
/// </summary>
[CollectionDefinition(nameof(DefaultRing))]
public sealed class DefaultRing : IAsyncLifetime, ICollectionFixture<DefaultRing>
{
    private readonly History _start = new();

    public Cluster Cluster { get; } = new(new RingOptions { UsesDefaults = true });

    /// <summary>What clients saw that began as soon as all nodes said that they were ready.</summary>
    public IReadOnlyList<Operation> FirstOperations => _start.Operations;

    public async Task InitializeAsync()
    {
        await Cluster.StartStopped();
        await using var load = LoadThrough(Cluster.Nodes, _start, "start/");
        await load.WaitForProgress(200, Eventually.Patience);
    }

    public Task DisposeAsync()
    {
        Cluster.Dispose();
        return Task.CompletedTask;
    }

    public static LoadDriver LoadThrough(IEnumerable<Node> nodes, History history, string prefix) =>
        new(nodes.Select(node => node.Url), history, prefix: prefix);

    /// <summary>The history is linearizable, and only requests to an absent node have failed.</summary>
    public void AssertServed(IReadOnlyList<Operation> operations, params Absence[] absences)
    {
        Assert.Empty(HistoryChecker.Objections(operations));
        var failed = operations.Where(one => !one.IsAcknowledged && !absences.Any(absence => absence.Explains(one)));
        Assert.True(!failed.Any(), $"{string.Join('\n', failed.Take(10))}\n{Cluster.Output}");
    }
}
