using KvMessages;
using KvNode.Ring;

namespace KvNode.MultiNode.Support;

/// <summary>Nodes in this process that reach one another over real sockets.</summary>
internal sealed class TestCluster : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly List<Relay> _relays = [];

    private TestCluster()
    {
    }

    public IReadOnlyList<TestNode> Nodes { get; private set; } = [];

    public HashRing Ring => HashRing.Of(Nodes.Select(node => node.Address));

    /// <summary>Looks into the replicas behind the coordinators' backs.</summary>
    public Inspector Inspector { get; } = new();

    public TestNode this[int index] => Nodes[index];

    /// <param name="settings">For all nodes, as on the command line.</param>
    public static Task<TestCluster> Start(int size, params string[] settings)
    {
        var cluster = new TestCluster();
        while (cluster.Nodes.Count < size)
            cluster.Add();
        return cluster.StartAll(settings);
    }

    /// <param name="clockOffsets">One a node: how wrong its wall clock is.</param>
    public static async Task<TestCluster> Start(params TimeSpan[] clockOffsets)
    {
        var cluster = new TestCluster();
        cluster.Nodes = [.. clockOffsets.Select((offset, i) => cluster.NodeOf(i, offset, relay: null))];
        return await cluster.StartAll();
    }

    /// <summary>The nodes' connections go through a network that can be cut.</summary>
    public static async Task<(TestCluster Cluster, Network Network)> StartDivisible(int size)
    {
        var cluster = new TestCluster();
        cluster._relays.AddRange(Enumerable.Range(0, size).Select(_ => new Relay()));
        cluster.Nodes = [.. cluster._relays.Select((relay, i) => cluster.NodeOf(i, TimeSpan.Zero, relay))];
        var network = new Network([.. cluster.Nodes.Select(node => node.Address)]);
        cluster._relays.ForEach(relay => relay.JoinTo(network));
        return (await cluster.StartAll(), network);
    }

    /// <summary>A cluster without nodes yet.</summary>
    public static TestCluster Empty() => new();

    /// <summary>Makes one more node, and does not start it.</summary>
    /// <remarks>
    /// It draws an ordinal of its own. Of two joiners with the same one, one has to restart, which a
    /// <see cref="TestNode"/> does not do by itself.
    /// </remarks>
    public TestNode Add() => AddWhere(node => Nodes.All(other => OrdinalOf(other) != OrdinalOf(node)));

    /// <summary>Makes two more nodes that draw the same ordinal if they join at once.</summary>
    public TestNode[] AddRivals()
    {
        var firsts = new Dictionary<int, TestNode>();
        while (true)
        {
            // Each candidate has a folder of its own, since any two may be the pair.
            var node = NodeOf(Nodes.Count + 1000 + firsts.Count, TimeSpan.Zero, relay: null);
            if (firsts.TryAdd(OrdinalOf(node), node))
                continue;
            TestNode[] rivals = [firsts[OrdinalOf(node)], node];
            Nodes = [.. Nodes, .. rivals];
            return rivals;
        }
    }

    /// <summary>Each node is given the ring in another order: itself first.</summary>
    public Task Start(TestNode node, params string[] more)
    {
        var place = Nodes.TakeWhile(other => other != node).Count();
        return node.Start(Nodes.Skip(place).Concat(Nodes.Take(place)).Select(member => member.Address), more);
    }

    /// <summary>The nodes that hold the key, best first.</summary>
    public TestNode[] ReplicasOf(string key, int from) => [.. Ring.Replicas(Key.Of(key), from).AsSpan().ToArray()
        .Select(member => Nodes.Single(node => node.Address == member.Address))];

    /// <summary>A key whose first replicas are these, in any order.</summary>
    public string KeyOn(params TestNode[] nodes) => Enumerable.Range(0, 100_000).Select(i => $"key{i}")
        .First(key => ReplicasOf(key, nodes.Length).ToHashSet().SetEquals(nodes));

    /// <summary>What each node holds of the key, in the order of the nodes.</summary>
    public Task<Entry?[]> Held(string key) =>
        Task.WhenAll(Nodes.Select(node => Inspector.Read(node.Address, Key.Of(key))));

    public async ValueTask DisposeAsync()
    {
        await Inspector.DisposeAsync();
        await Task.WhenAll(Nodes.Select(node => node.DisposeAsync().AsTask()));
        _relays.ForEach(relay => relay.Dispose());
        _folder.Dispose();
    }

    private static int OrdinalOf(TestNode joiner) =>
        new TakeIn(joiner.Address).ApplyTo(RingState.Of("founder:1")).Find(joiner.Address)!.Ordinal;

    private TestNode AddWhere(Func<TestNode, bool> fits)
    {
        var node = NodeOf(Nodes.Count, TimeSpan.Zero, relay: null);
        if (!fits(node))
            return AddWhere(fits);
        Nodes = [.. Nodes, node];
        return node;
    }

    private TestNode NodeOf(int index, TimeSpan clockOffset, Relay? relay) =>
        new(Path.Combine(_folder.Path, $"node{index}"), clockOffset, relay);

    private async Task<TestCluster> StartAll(params string[] settings)
    {
        try
        {
            await Task.WhenAll(Nodes.Select(node => Start(node, settings)));
            await Nodes.HaveMet();
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }
}
