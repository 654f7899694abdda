using Akka.Cluster;
using KvNode.Clustering;
using KvNode.Remoting;
using KvTesting.Network;
using KvTesting.Telemetry;

namespace KvNode.MultiNode;

/// <summary>Nodes behind forwarded ports, balancers, and names that lead to the wrong node.</summary>
public sealed class NameSpecs
{
    private const string Tcp = "akka.remote.dot-netty.tcp";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);

    [Theory]
    [InlineData("kv.node.host=kv-0.invalid", "kv.node.bind-host=\"*\"")]
    [InlineData(Tcp + ".public-hostname=kv-0.invalid", Tcp + ".hostname=0.0.0.0")]
    [InlineData(Tcp + ".public-hostname=kv-0.invalid", Tcp + ".hostname=\"\"")]
    public async Task A_node_on_every_address_serves_although_its_name_does_not_resolve(string name, string bind)
    {
        await using var cluster = TestCluster.Empty();
        var node = cluster.Add();

        await node.Start([], name, bind);

        Assert.True((await node.Client.Put("k", "v")).IsSuccess);
        NodeFinder.Result? result = null;
        await RemotingStartup.FinderOf(node.Host.System, Limit)!.FindAsync(node.Address, one => result = one);
        Assert.Equal(new NodeFinder.Found($"kv-0.invalid:{node.ListenPort}"), result);
    }

    [Fact, Needs(Need.Time)]
    public async Task Nodes_whose_names_lead_to_each_other_keep_running_and_meet_once_the_names_are_right()
    {
        await using var cluster = TestCluster.Empty();
        using var log = new RecordingLog();
        TestNode[] nodes = [cluster.Add(), cluster.Add(), cluster.Add()];
        int[] clusterPorts = [.. nodes.Select(_ => FreePorts.Next())], routes = [0, 2, 1], clusterRoutes = [1, 2, 0];
        var names = nodes.Select((_, i) => new TcpProxy(() => new(nodes[routes[i]].ListenPort))).ToList();
        var clusterNames = nodes.Select((_, i) => new TcpProxy(() => new(clusterPorts[clusterRoutes[i]]))).ToList();
        Array.ForEach(nodes, node => node.Loggers = log);

        await Task.WhenAll(nodes.Select((node, i) => node.Start(
            names.Select(name => name.Address), $"kv.node.remote-port={names[i].Port}", "kv.log.level=warning",
            $"kv.cluster.port={clusterNames[i].Port}", $"kv.cluster.bind-port={clusterPorts[i]}",
            "kv.cluster.enabled=on", "kv.cluster.start-delay=0s", "kv.cluster.look-interval=200ms",
            "kv.cluster.sharding=off", "kv.peers.hello-timeout=0")));
        var wrong = $"dialled kv@{names[1].Address} at 127.0.0.1, but reached kv@{names[2].Address}";
        await Logged(log, wrong);
        routes = [0, 1, 2];
        await Logged(log, "but reached kv-cluster@");
        clusterRoutes = [0, 1, 2];

        foreach (var node in nodes)
        {
            await Eventually.Holds(() => node.Client.Put("k", "v", "ack=3"), put => put.IsSuccess, "a write", Limit);
            await Eventually.Holds(() => MembersUp(node), count => count == 3, "one cluster", Limit);
        }

        Assert.InRange(log.Lines.Count(line => line.Contains(wrong)), 1, 2);
        names.ForEach(name => name.Dispose());
        clusterNames.ForEach(name => name.Dispose());
    }

    [Fact, Needs(Need.Time)]
    public async Task Nodes_join_through_a_balancer_that_also_leads_to_themselves_and_to_a_dead_node()
    {
        await using var cluster = await TestCluster.Start(1);
        var joiners = new[] { cluster.Add(), cluster.Add() };
        var turn = -1;
        int[] ports = [joiners[0].ListenPort, joiners[1].ListenPort, FreePorts.Next(), FreePorts.Next()];
        using var balancer = new TcpProxy(
            () => new(ports.Append(cluster[0].ListenPort).ElementAt(Interlocked.Increment(ref turn) % 5)));
        var join = $"kv.ring.join=\"{balancer.Address}\"";

        foreach (var joiner in joiners)
            await joiner.Start([], join);

        await cluster.Nodes.Agree("a ring of three", ring => ring.Nodes.Length == 3);
        await Task.WhenAll(cluster.Nodes.Select(node => node.Stop()));
        // A member does not wait for the balancer to lead anywhere.
        await joiners[0].Start([], join, "kv.ring.join-timeout=1h", $"{Tcp}.connection-timeout=200ms").WaitAsync(Limit);
        Assert.Equal(3, (await joiners[0].Ring()).Nodes.Length);
    }

    [Fact]
    public async Task A_node_that_finds_only_itself_founds_no_ring()
    {
        await using var cluster = TestCluster.Empty();
        var node = cluster.Add();

        // The search still lasts as long as a dial may.
        var refusal = await Assert.ThrowsAsync<IOException>(
            () => node.Start([], $"kv.ring.join=\"localhost:{node.ListenPort}\"", "kv.ring.join-timeout=1ms"));

        Assert.Contains($"{node.Address}: this node itself", refusal.Message);
    }

    private static Task Logged(RecordingLog log, string text) => Eventually.Holds(
        () => Task.FromResult(string.Join('\n', log.Lines)), lines => lines.Contains(text), text, Limit);

    private static async Task<int?> MembersUp(TestNode node)
    {
        var view = await node.Host.System.ActorSelection($"/user/{ClusterJoiner.Name}")
            .Ask<ClusterView>(new ClusterView.Get(), Limit);
        return view.Cluster?.State.Members.Count(member => member.Status == MemberStatus.Up);
    }
}
