using Akka.TestKit;
using KvMessages;
using KvNode.Clock;
using KvNode.Hints;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Requests;
using KvNode.Requests.Reads;
using KvNode.Tests.Clock;

namespace KvNode.Tests.Requests;

/// <summary>A ring of three nodes as one of them sees it, with probes for their replicas and for the client.</summary>
internal sealed class Stage
{
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(20);

    private readonly TestKitBase _kit;
    private readonly Dictionary<string, TestProbe> _probes = [];

    /// <param name="hedgeAfter">Null = never.</param>
    /// <param name="compareShare">The share of reads that compare the other replicas.</param>
    public Stage(TestKitBase kit, TimeSpan? hedgeAfter = null, double compareShare = 0)
    {
        _kit = kit;
        var ring = HashRing.Of(First);
        foreach (var address in new[] { "a:1", "b:1", "c:1", "d:1" })
            _probes[address] = kit.CreateTestProbe();
        Client = kit.CreateTestProbe();
        Peers = new PeerTable(ring, ring.Find("a:1")!, member => new Peer(
            member, Health, TimeProvider.System,
            _ => new OneByOne(_probes[member.Address])));
        var clock = new HybridClock(
            TimeProvider.System, Ceiling, 0, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));
        var settings = Settings with
        {
            RetryAfter = TimeSpan.FromSeconds(1),
            Reads = Reads with { HedgeAfter = hedgeAfter ?? Deadline, CompareShare = compareShare },
        };
        Replication = new Replication(Peers, clock, settings, TimeProvider.System)
        {
            Hints = Hints,
            CachedVersion = _ => Cached,
        };
    }

    /// <summary>What this node's cache says of every key.</summary>
    public Version Cached { get; set; }

    /// <summary>No peer is ever too slow.</summary>
    public static HealthSettings Health { get; } = new(
        MaxInFlight: 100, TimeoutsToOpen: 3, SuspectAfter: TimeSpan.FromMilliseconds(10), ForgetAfter: Deadline,
        MaxBytesInFlight: 256 << 20);

    public static ReadSettings Reads { get; } = new()
    {
        HedgeAfter = null,
        HedgeAfterMin = TimeSpan.Zero,
        HedgeAfterMax = Deadline,
        Budget = 0.1,
        CompareShare = 0,
        CompareRate = 100,
        BusyAfter = Deadline,
    };

    public static ReplicationSettings Settings { get; } = new(null, Deadline, Deadline, Deadline, Reads, Health)
    {
        AskAgainAfter = TimeSpan.FromMilliseconds(5),
        AskVersionFrom = 64 << 10,
    };

    /// <summary>Who is in the ring at first.</summary>
    public static RingState First { get; } = RingState.Of("a:1", "b:1", "c:1");

    public static Key Key { get; } = Key.Of("k");

    public MemoryCeiling Ceiling { get; } = new();

    /// <summary>Nobody but the test empties it.</summary>
    public HintBuffer Hints { get; } = new(capacity: 10_000, new HintCounters(), TimeProvider.System);

    public TestProbe Client { get; }

    public PeerTable Peers { get; }

    public Replication Replication { get; }

    /// <summary>The replicas in the order of the preference list.</summary>
    public TestProbe[] Replicas =>
        [.. Replication.Ring.Replicas(Key, 3).AsSpan().ToArray().Select(member => _probes[member.Address])];

    public Peer PeerAt(int position) => Peers[Replication.Ring.Replicas(Key, 3)[position]];

    public TestProbe ProbeOf(string member) => _probes[member];

    public static void NoBallot(UnfinishedWrite write) =>
        throw new InvalidOperationException("the write needs a ballot, and the test has none");

    public static Func<BatchedRequest, RunningRequest> PlainWrites(Replication replication) =>
        write => new RunningWrite(write.Request, write.ReplyTo, replication, NoBallot);

    public IActorRef Put(Quorum quorum, string value = "v", TimeSpan? timeout = null) =>
        Start(new PutEntity(Key, quorum, timeout ?? Deadline, System.Text.Encoding.UTF8.GetBytes(value), null));

    public IActorRef Delete(Quorum quorum) => Start(new DeleteEntity(Key, quorum, Deadline));

    public IActorRef Get(Quorum quorum, TimeSpan? timeout = null) =>
        Start(new GetEntity(Key, quorum, timeout ?? Deadline));

    private IActorRef Start(ClientRequest request)
    {
        var coordinator = _kit.Sys.ActorOf(request switch
        {
            _ when _kit is IInBatch =>
                Props.CreateBy(new BatchPlan([new(request, Client.Ref)], Replication, PlainWrites(Replication))),
            GetEntity get => SingleCoordinator.Props(new RunningRead(get, Client.Ref, Replication)),
            _ => SingleCoordinator.Props(new RunningWrite(request, Client.Ref, Replication, NoBallot)),
        });
        _kit.Watch(coordinator);
        return coordinator;
    }
}
