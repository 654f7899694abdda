using Akka.Configuration;
using Akka.TestKit;
using KvMessages;
using KvNode.Ranges;
using KvNode.Replica.Partitions;

namespace KvNode.Tests.Ranges;

/// <summary>A range over three nodes, whose page servers the test plays.</summary>
public abstract class RangeCoordinatorTest : ActorTest
{
    private protected static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    protected RangeCoordinatorTest()
        : this(TestConfig.Local)
    {
    }

    protected RangeCoordinatorTest(Config config)
        : base(config)
    {
        Stage = new Stage(this);
        Client = CreateTestProbe();
        foreach (var member in Stage.Replication.Ring.Members)
            Servers[member.Address] = Stage.ProbeOf(member.Address);
    }

    private protected Stage Stage { get; }

    private protected Dictionary<string, TestProbe> Servers { get; } = [];

    private protected TestProbe Client { get; }

    private protected static string[] Shown(RangeChunk chunk) =>
        [.. chunk.Entries.Select(entry => $"{entry.Key} {entry.Version.Value}")];

    private protected static Entry[] Values(params string[] keys) => [.. keys.Select(key => RangeSamples.Of(key, 1))];

    private protected static RangeSource StoreOf(TimeSpan idle, MemoryTable table) => new()
    {
        Readers = new ReaderPool(table, 1),
        Late = new LateRequests(new HandClock()),
        Settings = new RangeSettings(1, 256 * 1024, 1000, Long, Long, idle, Threads: 1),
        Slow = new SlowSources(),
        Rechecker = ActorRefs.Nobody,
    };

    private protected IActorRef Start(
        long limit = long.MaxValue, Key? end = null, TimeSpan? timeout = null, TimeSpan? idle = null,
        ListingPage? listing = null, bool waitsForAll = false)
    {
        var request = new RangeEntities(
            RangeSamples.First, end, limit, IsCluster: true, Quorum.Majority(3), timeout ?? Long);
        var range = Sys.ActorOf(RangeCoordinator.Props(
            request with { Listing = listing, WaitsForAll = waitsForAll }, Client.Ref, Stage.Replication,
            StoreOf(idle ?? Long, new MemoryTable())));
        return Watch(range);
    }

    private protected void Answer(string node, Entry[] entries, string? next)
    {
        Servers[node].ExpectMsg<ScanPage>();
        Servers[node].Reply(new ScannedPage(entries, next is null ? null : Key.Of(next)));
    }

    private protected void Fail(string node, string reason)
    {
        Servers[node].ExpectMsg<ScanPage>();
        Servers[node].Reply(new ReplicaFailed(reason));
    }
}
