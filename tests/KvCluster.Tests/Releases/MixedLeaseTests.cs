using System.Diagnostics;

namespace KvCluster.Tests.Releases;

/// <summary>
/// Leases and deadlines in a ring whose first node runs the last release, and whose last node this build. The node
/// between them runs either, and has the faults.
/// </summary>
public sealed class MixedLeaseTests : IDisposable
{
    private const int SecondsAhead = 30;

    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(2);

    /// <summary>By how much the nodes may misread each other's clocks.</summary>
    private static readonly TimeSpan ClockError = TimeSpan.FromMilliseconds(100);

    /// <summary>Shorter than the fast clock's lead, so that a lease or a deadline that goes by it fails.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly Cluster _cluster = Cluster.Of(3);
    private readonly HttpClient _http = new();
    private readonly JumpingClocks _clock;
    private readonly Dictionary<Node, RawClient> _clients;
    private int _keys;

    public MixedLeaseTests()
    {
        _clock = new JumpingClocks([Faulty], SecondsAhead);
        _clients = _cluster.Nodes.ToDictionary(node => node, node => new RawClient(node.Url));
    }

    private Node Older => _cluster[0];

    private Node Faulty => _cluster[1];

    private Node Upgraded => _cluster[2];

    [Theory, Needs(Need.Releases, Need.SlowDisks)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task They_hold_while_a_node_is_paused_and_while_its_clock_is_ahead(int olderNodes)
    {
        await Start(new ReleasedBuild(ReleasedBuild.Latest), olderNodes);

        await CheckDuringPause();

        _clock.Jump();
        await Eventually.Holds(HasFastVersions, "the versions of the faulty node follow its clock");
        await CheckThrough(Older, Faulty, Upgraded);
    }

    public void Dispose()
    {
        foreach (var client in _clients.Values)
            client.Dispose();
        _http.Dispose();
        _cluster.Dispose();
        _clock.Dispose();
    }

    private async Task Start(ReleasedBuild released, int olderNodes)
    {
        await released.Make();
        foreach (var node in _cluster.Nodes.Take(olderNodes))
            node.Binary = released.Node;
        await _cluster.StartStopped();
        await AwaitAllNodes();
    }

    private async Task AwaitAllNodes()
    {
        foreach (var (node, client) in _clients)
        {
            await Eventually.Holds(
                async () => (await client.Put(NewKey(), "v", "ack=3")).IsSuccess
                    && (await Acquire(node, NewKey())).IsSuccess,
                $"{node.Name} reaches the others, and takes conditions");
        }
    }

    private async Task CheckDuringPause()
    {
        var key = NewKey();
        var deadline = await TimeAt(Faulty) + 1000;
        Faulty.Pause();
        var waiting = PutInBatch(Faulty, key, "given up", deadline);

        await CheckThrough(Older, Upgraded);
        Assert.True(await TimeAt(Upgraded) > deadline);
        Assert.True((await _clients[Upgraded].Put(key, "newer")).IsSuccess);
        Faulty.Resume();

        Assert.Contains("not-applied", (await waiting).Body);
        await AwaitAllNodes();
        Assert.Equal("newer", (await _clients[Older].Get(key, "ack=3")).Body);
    }

    private async Task CheckThrough(params Node[] nodes)
    {
        foreach (var (node, other) in nodes.Zip([.. nodes[1..], nodes[0]]))
        {
            await CheckLease(node, other);
            await CheckDeadlines(node, other);
        }
    }

    private async Task CheckLease(Node holder, Node rival)
    {
        var key = NewKey();
        var sinceRequest = Stopwatch.StartNew();
        var granted = await Acquire(holder, key);
        Assert.True(granted.IsSuccess, $"{holder.Name}: {granted}");

        await Eventually.Holds(
            () => Acquire(rival, key), claim => claim.IsSuccess, $"the lease from {holder.Name} ends", Limit, 50);

        Assert.True(sinceRequest.Elapsed > Ttl - ClockError, $"{rival.Name} took it after {sinceRequest.Elapsed}");
    }

    /// <summary>The client has the time from another node than the one that judges its deadline.</summary>
    private async Task CheckDeadlines(Node node, Node other)
    {
        var key = NewKey();
        var now = await TimeAt(other);

        var timely = await PutInBatch(node, key, "timely", now + (long)Limit.TotalMilliseconds);
        var late = await PutInBatch(node, key, "late", now - 1000);

        Assert.Contains("\"status\":201", timely.Body);
        Assert.Contains("not-applied", late.Body);
        Assert.Equal("timely", (await _clients[other].Get(key)).Body);
    }

    private async Task<bool> HasFastVersions()
    {
        var written = (await _clients[Faulty].Put(NewKey(), "v")).Version;
        return (long?)(written >> 20) > (DateTimeOffset.UtcNow + Limit).ToUnixTimeMilliseconds();
    }

    private Task<Answer> Acquire(Node node, string key) =>
        _clients[node].PutIf("If-None-Match: *", key, node.Name, $"ttl={Ttl.TotalMilliseconds}ms");

    private Task<Answer> PutInBatch(Node node, string key, string value, long notAfter)
    {
        object[] operations = [new { op = "put", key, value = Encoding.UTF8.GetBytes(value) }];
        return _clients[node]
            .Call(HttpMethod.Post, "/v0/batch", JsonContent.Create(new { operations }), $"Kv-Not-After: {notAfter}");
    }

    private async Task<long> TimeAt(Node node)
    {
        object[] operations = [];
        using var answer = await _http.PostAsJsonAsync(new Uri(node.Url, "/v0/batch"), new { operations });
        return long.Parse(answer.Headers.GetValues("Kv-Time").Single());
    }

    private string NewKey() => $"key-{++_keys}";
}
