using Akka.Kv.Client;

namespace KvCoordination.Tests.Support;

/// <summary>Three real nodes, shared by the tests. After a test that kills one, the others go on with two.</summary>
public sealed class Store : IAsyncLifetime
{
    private Cluster? _cluster;

    public IReadOnlyList<Uri> Urls => [.. _cluster!.Nodes.Select(node => node.Url)];

    /// <summary>To look at the keys, and to meddle with them.</summary>
    public KvClient Client { get; private set; } = null!;

    /// <summary>The first, since a new client asks that one first.</summary>
    private Node Victim => _cluster![0];

    public async Task InitializeAsync()
    {
        _cluster = await Cluster.Start(3);
        Client = new([.. Urls.Select(url => url.ToString())]);
        // The first conditional writes are slow, and would use up a short lease.
        foreach (var url in Urls)
        {
            using var client = new KvClient(url.ToString());
            await (await client.AcquireLeaseAsync("warm-up")).ReleaseAsync();
        }
    }

    public async Task RunAllNodes()
    {
        if (!Victim.IsRunning)
            await _cluster!.Restart(Victim);
    }

    public Task KillNode() => Victim.Kill();

    public Task DisposeAsync()
    {
        Client?.Dispose();
        _cluster?.Dispose();
        return Task.CompletedTask;
    }
}
