using KvHistory;
using KvHistory.Promises;
using KvMessages.Replica;
using KvNode.Ring;

namespace KvSimulation.Tests.Support;

/// <summary>A ring with three copies, used through its first node, that counts what nodes send each other.</summary>
internal sealed class MeteredRing : IDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly NoContext _context = NoContext.Enter();
    private readonly Cluster _cluster;

    public MeteredRing(int nodes, params string[] settings)
    {
        var options = new RunOptions
        {
            Seed = 1,
            Nodes = nodes,
            Set =
            [
                "kv.cluster.enabled = off", "kv.replication.default-from = 3", "kv.range.idle-timeout = 2m",
                .. settings,
            ],
        };
        _cluster = new Cluster(World, options, new History());
        foreach (var machine in Machines)
            machine.Start();
        Await(() => _cluster.AllUp && Ring.Copies is not null, "the ring has not started");
    }

    public SimulationWorld World { get; } = new(seed: 1);

    public IReadOnlyList<Machine> Machines => _cluster.Machines;

    public HashRing Ring => Machines[0].Node!.Replication.Ring;

    public IReadOnlyList<int> ReplicasOf(Key key) => _cluster.ReplicasOf(KeyNames.Of(key), copies: 3);

    public IReadOnlyList<ReplicaSnapshot> Inspect(IEnumerable<Key> keys) =>
        new ReplicaInspector(World, _cluster).Read([.. keys.Select(key => key.ToString())]);

    public static Key[] Keys(int count) => [.. Enumerable.Range(0, count).Select(i => Key.Of($"k/{i:d5}"))];

    public Traffic Measure(Action action)
    {
        var (messages, bytes) = (new List<object>(), 0);
        var tally = new MessageTally(new Tally(), messages.Add);
        World.Network.Sent = sent =>
        {
            bytes += sent.Payload.Length;
            tally.Sent(sent);
        };
        action();
        World.Network.Sent = null;
        return new Traffic(
            bytes, messages.OfType<ScanPage>().Count(), messages.OfType<ReadChanges>().Count(),
            messages.OfType<ReadReplica>().Count());
    }

    public Task<ClientReply> Ask(object question, IActorRef? whom = null) => Machines[0].Ask(question, whom);

    public T Await<T>(Task<ClientReply> reply)
    {
        Await(() => reply.IsCompleted, $"no {typeof(T).Name} has come");
        return Assert.IsType<T>(reply.Result);
    }

    public void Await(Func<bool> condition, string complaint) =>
        Assert.True(World.RunUntil(condition, Patience), complaint);

    public void Put(int ack, params Key[] keys)
    {
        foreach (var batch in keys.Chunk(100))
        {
            batch.Select(key => Ask(new PutEntity(key, new Quorum(ack, 3), Timeout, new byte[70], ExpiresAt: null)))
                .ToList().ForEach(reply => Await<Written>(reply));
        }
    }

    /// <summary>Reads the first page of a listing with values.</summary>
    public List<Key> List(int limit)
    {
        var chunk = Await<RangeChunk>(Ask(
            new RangeEntities(Key.Of("k"), Key.Of("l"), limit, IsCluster: true, Quorum.Majority(3), Timeout)
            {
                Listing = new ListingPage(AfterStart: false, KeysOnly: false),
            }));
        var entries = chunk.Entries.ToList();
        while (!chunk.IsLast)
        {
            chunk = Await<RangeChunk>(Ask(NextChunk.Instance, chunk.Stream));
            entries.AddRange(chunk.Entries);
        }

        return entries.ConvertAll(entry => entry.Key);
    }

    /// <summary>Opens a long poll of a missing key, and gives it time to take its cursors.</summary>
    public Task<ClientReply> Poll(Key key)
    {
        var reply = Ask(new WatchKey(key, Seen: null, Patience, Timeout));
        World.RunFor(TimeSpan.FromMilliseconds(125));
        return reply;
    }

    public void Dispose()
    {
        World.Dispose();
        _context.Dispose();
    }

    internal sealed record Traffic(int Bytes, int Scans, int Polls, int Reads);
}
