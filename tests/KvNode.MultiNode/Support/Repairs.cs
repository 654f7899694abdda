using KvMessages;
using KvMessages.Repair;
using KvMessages.Replica;
using KvNode.Repair;
using KvNode.Repair.Rounds;

namespace KvNode.MultiNode.Support;

/// <summary>Fills nodes, has them repaired, and counts what they hold.</summary>
internal static class Repairs
{
    /// <summary>Between two questions that make every node look at all its partitions.</summary>
    public const int PauseMs = 50;

    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(40);

    public static string[] Quick { get; } =
    [
        "kv.repair.look-interval=20ms", "kv.repair.time-share=1", "kv.repair.batch=128",
        "kv.ring.gossip-interval=100ms", "kv.cluster.enabled=off",
    ];

    public static Task Join(this TestNode node, TestNode member, params string[] more) =>
        node.Start([], [.. Quick, $"kv.ring.join={ConfigLayers.Quote(member.Address)}", .. more]);

    /// <summary>Writes <c>key0</c>, <c>key1</c>, ..., each with its number as its value.</summary>
    public static Task Fill(this TestNode node, int keys, string quorum = "") => Parallel.ForAsync(
        0, keys, async (i, _) => Assert.Equal(201, (int?)(await node.Client.Put($"key{i}", $"{i}", quorum)).Status));

    public static Task AssertFilled(this TestNode node, int keys, string quorum = "") => Parallel.ForAsync(
        0, keys, async (i, _) => Assert.Equal($"{i}", (await node.Client.Get($"key{i}", quorum)).Body));

    public static Task<RepairOutcome> Repair(this TestNode node) =>
        node.Host.System.ActorSelection($"/user/{Repairer.Name}").Ask<RepairOutcome>(new Repairer.Now(), Patience);

    /// <summary>Returns when the nodes together hold this many values and tombstones.</summary>
    public static Task Hold(this IEnumerable<TestNode> nodes, long rows) => Eventually.Holds(
        async () => (await Task.WhenAll(nodes.Select(Rows))).Sum(), sum => sum == rows, $"{rows} rows", Patience,
        PauseMs);

    /// <summary>A restored node has started before it has checked or merged the others' backups.</summary>
    public static Task AreReady(this IEnumerable<TestNode> nodes) =>
        Eventually.Holds(() => nodes.All(node => node.Host.Status.IsReady), "the nodes are ready", Patience);

    /// <summary>Returns when these nodes are the members, and no move is under way.</summary>
    /// <exception cref="TimeoutException">Describes each node's ring.</exception>
    public static async Task AreTheRing(params TestNode[] nodes)
    {
        try
        {
            await Eventually.Holds(
                () => Task.FromResult(nodes.Select(node => node.Host.Replication.Ring)),
                rings => rings.All(ring => !ring.IsMoving && ring.Members.Length == nodes.Length
                    && nodes.All(node => ring.Find(node.Address) is not null)),
                "the move has ended",
                Patience);
        }
        catch (TimeoutException e)
        {
            var views = string.Join("\n", await Task.WhenAll(nodes.Select(Describe)));
            throw new TimeoutException($"the move has not ended within {Patience.TotalSeconds} s\n{views}", e);
        }
    }

    private static async Task<string> Describe(TestNode node)
    {
        var host = node.Host;
        var ring = node.Host.Replication.Ring;
        var stage = ring.Former is not null ? "catching up" : ring.Next is not null ? "copying" : "at rest";
        var peers = host.Replication.Peers.Others.Select(peer => $"{peer.Member.Address} {peer.Condition}");
        return $"{node.Address}: version {ring.Version:x16}, {stage}, {await Progress(node, ring.Version)}\n"
            + $"status: {host.Status.Condition}, wants a restart: {host.WantsRestart}\n"
            + $"peers: {string.Join("; ", peers)}\n{ring.State}";
    }

    private static async Task<string> Progress(TestNode node, ulong version)
    {
        try
        {
            var reply = await node.Host.System.ActorSelection($"/user/{TreeServer.Name}")
                .Ask<ReplicaReply>(new ReadRoots([]) { Ring = version }, Eventually.Soon);
            return reply is Roots { HasMoved: true } ? "has finished its part" : "has not finished its part";
        }
        catch (Exception e) when (e is AkkaException or OperationCanceledException or InvalidOperationException)
        {
            return $"does not answer ({e.Message})";
        }
    }

    /// <summary>Far below 0 while the node builds its trees.</summary>
    private static async Task<long> Rows(TestNode node)
    {
        var reply = await node.Host.System.ActorSelection($"/user/{TreeServer.Name}")
            .Ask<ReplicaReply>(new ReadRoots([.. Enumerable.Range(0, Key.Partitions)]), Patience);
        return (reply as Roots)?.Partitions.Sum(partition => partition.Root.Entries) ?? int.MinValue;
    }
}
