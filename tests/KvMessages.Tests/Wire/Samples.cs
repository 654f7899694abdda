using KvMessages.Admin;
using KvMessages.Peer;
using KvMessages.Repair;
using KvMessages.Sampling;

namespace KvMessages.Tests.Wire;

/// <summary>One or more of every message that crosses the wire or goes to the journal.</summary>
internal static class Samples
{
    private const string Node = "127.0.0.1:4053";

    private const ulong Ring = 0x8877665544332211;
    private const string Trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    private static readonly Key Key = Key.Of("key1");
    private static readonly Key Long = Key.Of(new string('ö', Key.MaxBytes / 2));
    private static readonly Version Version = Version.Of(1_700_000_000_000, 5, 2);
    private static readonly Entry Value = Entry.Put(Key, Version, "value1"u8.ToArray());
    private static readonly Entry Expiring = Entry.Put(Key, Version, Value.Value, expiresAt: 1_700_000_060_000);
    private static readonly Entry Empty = Entry.Put(Long, Version, ReadOnlyMemory<byte>.Empty);
    private static readonly Entry Tombstone = Entry.Tombstone(Key, Version);
    private static readonly Entry Big =
        Entry.Put(Key, new Version(ulong.MaxValue), Enumerable.Range(0, 300).Select(i => (byte)i).ToArray());

    private static readonly Version Ballot = Version.Of(1_700_000_001_000, 0, 1);
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(2);
    private static readonly RepairMark Mark = new(1_700_000_000_000, Big.Version, Version);

    private static readonly NodeReport Report = new()
    {
        Address = "127.0.0.1:4053",
        Url = "http://127.0.0.1:8080",
        State = "ready",
        Version = "1.0.0",
        StartedAt = 1_700_000_000_000,
        Time = 1_700_000_060_000,
        RingVersion = "8877665544332211",
        Storage = new StorageReport(Entries: 1, TableBytes: 2, MemtableBytes: 3, MemoryBytes: 4, DamagedRows: 5),
        Traffic = new TrafficReport(
            [new OperationCount("put", "ok", 6)], InFlight: 7,
            [new TrafficSample(1_700_000_000_000, Seconds: 5, Requests: 8, Errors: 1, P50Ms: 0.5, P99Ms: null)]),
        Hints = new HintReport(9, 8, 7, [new PendingHints("127.0.0.1:4054", 6, 5, 1_700_000_000_000)]),
        Repairs = new RepairReport(WriteBacks: 1, Hedges: 2, Comparisons: 3, LateRequests: 4),
        Peers = [new PeerReport("127.0.0.1:4054", "down", "épuisé", 1_500.25, 0.1, 0.2, OpenQuestions: 1)],
    };

    /// <summary>Name of the golden file, and the message.</summary>
    public static IReadOnlyDictionary<string, object> All { get; } = new Dictionary<string, object>
    {
        ["Entry.value"] = Value,
        ["Entry.expiring"] = Expiring,
        ["Entry.empty-value-of-longest-key"] = Empty,
        ["Entry.tombstone"] = Tombstone,
        ["Entry.big"] = Big,
        ["WriteReplica.value"] = new WriteReplica(Value),
        ["WriteReplica.expiring"] = new WriteReplica(Expiring),
        ["WriteReplica.tombstone"] = new WriteReplica(Tombstone),
        ["WriteReplica.big"] = new WriteReplica(Big),
        ["WriteReplica.back"] = new WriteReplica(Value, IsWriteBack: true),
        ["WriteReplica.hint"] = new WriteReplica(Value, IsWriteBack: true) { RingId = 0x0102030405060708 },
        ["WriteReplica.back-with-deadline"] =
            new WriteReplica(Value, IsWriteBack: true) { Deadline = TimeSpan.FromSeconds(300) },
        ["ReplaceReplica"] = new ReplaceReplica(Value, Version.Of(1_600_000_000_000, 1, 1)),
        ["ReplaceReplica.deadline"] = new ReplaceReplica(Value, Version.Of(1_600_000_000_000, 1, 1))
        {
            Deadline = TimeSpan.FromMilliseconds(127),
        },
        ["ReadReplica"] = new ReadReplica(Key),
        ["ReadReplica.longest-key"] = new ReadReplica(Long),
        ["ReadReplica.deadline"] = new ReadReplica(Key) { Deadline = TimeSpan.FromSeconds(2) },
        ["ReadReplica.ring"] = new ReadReplica(Key) { Ring = Ring },
        ["ReadReplica.trace"] = new ReadReplica(Key) { Ring = Ring, Trace = Trace },
        ["WriteReplica.trace"] = new WriteReplica(Value, IsWriteBack: true) { Trace = Trace },
        ["WriteReplica.ring"] = new WriteReplica(Value) { Ring = Ring },
        ["ReplaceReplica.ring-and-deadline"] = new ReplaceReplica(Value, Version.Of(1_600_000_000_000, 1, 1))
        {
            Ring = Ring,
            Deadline = TimeSpan.FromSeconds(2),
        },
        ["ScanPage.ring"] = new ScanPage(Key, AfterStart: true, null, null, MaxEntries: 1, MaxBytes: 1) { Ring = Ring },
        ["OtherRing"] = new OtherRing(Ring, Id: 5),
        ["Journaled"] = new Journaled(Version),
        ["Superseded"] = new Superseded(Version),
        ["Superseded.shown"] = new Superseded(Version, MayHaveBeenShown: true),
        ["Held.value"] = new Held(Value),
        ["Held.tombstone"] = new Held(Tombstone),
        ["Held.nothing"] = new Held(null),
        ["ReadReplica.known"] = new ReadReplica(Key) { Known = Version },
        ["Confirmed"] = new Confirmed(Version),
        ["ReplicaFailed"] = new ReplicaFailed("the journal is full: épuisé"),
        ["ReplicaFailed.kind"] = new ReplicaFailed("full") { Kind = FailureKind.OutOfMemory },
        ["ReplicaFailed.no-reason"] = new ReplicaFailed(""),
        ["EntryGroup"] = new EntryGroup([Value, Empty, Tombstone, Expiring, Big]),
        ["EntryGroup.one"] = new EntryGroup([Value]),
        ["EntryGroup.purge"] = new EntryGroup([Tombstone, Entry.Purge(Key, Version), Value]),
        ["Entry.lifted"] = Value.Lift(Ballot),
        ["EntryGroup.ballot"] = new EntryGroup(
            [Entry.Promise(Key, Ballot), Value.Lift(Ballot), Expiring.Lift(Ballot), Tombstone.Lift(Ballot)]),
        ["PrepareReplica"] = new PrepareReplica(Key, Ballot, Version) { Ring = Ring, Deadline = Soon, Trace = Trace },
        ["PrepareReplica.first"] = new PrepareReplica(Key, Ballot, Version.None),
        ["Promised"] = new Promised(Expiring.Lift(Ballot), [Version, Ballot], MayHaveForgotten: true),
        ["Promised.nothing"] = new Promised(null, [], MayHaveForgotten: false),
        ["WriteReplica.lifted"] = new WriteReplica(Tombstone.Lift(Ballot), IsWriteBack: true) { MustHold = true },
        ["WriteReplica.marked"] =
            new WriteReplica(Value.WithIntent(new Intent(0x0102, new Version(4), new Version(3)))),
        ["ReadReplica.slot"] = new ReadReplica(HiddenKeys.Slot(0x0102)),
        ["ReadReplica.of-version"] = new ReadReplica(Key) { IsOfVersion = true },
        ["ReadReplica.awaits-promise"] = new ReadReplica(Key) { AwaitsPromise = true },
        ["ReadRoots.awaits-promises"] = new ReadRoots([7]) { AwaitsPromises = true },
        ["ReadRoots.wants-restore"] = new ReadRoots([]) { WantsRestore = true },
        ["Roots.restore"] = new Roots([], 3, Version.None, HasMoved: true) { IsRestoring = true, Restore = "{}" },
        ["Superseded.promised"] = new Superseded(Ballot, MayHaveBeenShown: true) { IsPromised = true },
        ["Superseded.overwritten"] = new Superseded(Version) { IsOverwritten = true },
        ["RepairReplica"] = new RepairReplica(Value, Version) { Ring = Ring, Deadline = Soon, Trace = Trace },
        ["RepairReplica.stale"] = new RepairReplica(Tombstone, Version.None) { MayBeStale = true },
        ["RepairReplica.unsettled"] = new RepairReplica(Tombstone, Version.None),
        ["PurgeReplica"] = new PurgeReplica(Key, Version) { Ring = Ring, Deadline = Soon, Trace = Trace },
        ["ReadRoots"] = new ReadRoots([255, 0, 7]) { Ring = Ring, Deadline = Soon },
        ["ReadLeaves"] = new ReadLeaves(255) { Ring = Ring, Deadline = Soon },
        ["ReadStamps"] = new ReadStamps(7, [0, 255], Key) { Ring = Ring, Deadline = Soon },
        ["ReadStamps.first"] = new ReadStamps(0, [3], After: null),
        ["ReadLeaves.parts"] = new ReadLeaves(7) { Parts = new TreeParts(1, [0, 4_095]) },
        ["ReadStamps.parts"] = new ReadStamps(7, [0, 255], After: null) { Parts = new TreeParts(1, [0, 4_095]) },
        ["RaiseMarks"] = new RaiseMarks([9, 0, 255], [Mark, Mark, default]) { Ring = Ring, Deadline = Soon },
        ["MarksRaised"] = new MarksRaised(),
        ["ReadChanges"] = new ReadChanges(ChangeFilter.Of(KeyPrefix.Empty, KeyPrefix.Of("user/")), new(7, 300))
        {
            Ring = Ring,
            Deadline = Soon,
        },
        ["ReadChanges.held"] = new ReadChanges(ChangeFilter.Of(), new(7, 300)) { Hold = TimeSpan.FromSeconds(3) },
        ["ReadChanges.behind"] = new ReadChanges(ChangeFilter.Of(), new(7, 300)) { LaggingPrefix = KeyPrefix.Empty },
        ["Changes.held"] = new Changes([], new(7, 300)) { HeldFor = TimeSpan.Zero },
        ["Changes"] = new Changes([new(Key.Of("b"), Version, false), new(Key.Of("ä"), Version, true)], new(7, 302))
        {
            HasMore = true,
        },
        ["Changes.absent"] = new Changes(
            [new(Key.Of("b"), Version, false), new(Key.Of("ä"), Version, true) { StaysAbsent = true }], new(7, 302)),
        ["Changes.expiry"] = new Changes(
            [new(Key.Of("b"), Version, false), new(Key.Of("ä"), Version, true) { IsExpiry = true }], new(7, 302)),
        ["Changes.small"] = new Changes(
            [new(Key.Of("b"), Version, false), new(Key.Of("ä"), Version, false) { IsSmall = true }], new(7, 302)),
        ["Changes.gap"] = new Changes([], new(9, 0)) { IsGap = true },
        ["Roots"] = new Roots([new(new TreeRoot(Ring, 3, 2, 1), Mark, true), default], 1_024, Version, HasMoved: true),
        ["Roots.clients"] = new Roots([], 3, Version.None, HasMoved: false) { Clients = new RequestTally(300, 0) },
        ["Roots.damaged"] = new Roots([], 3, Version.None, HasMoved: false) { Damaged = [EntryStamp.Of(Value)] },
        ["Roots.nothing"] = new Roots([], 3, Version.None, HasMoved: false),
        ["Leaves"] = new Leaves([Ring, .. new ulong[254], 1]),
        ["Leaves.empty"] = new Leaves(new ulong[256]),
        ["Leaves.sixteenths"] = new Leaves(new ulong[256]) { Sixteenths = [Ring, .. new ulong[15]] },
        ["Stamps"] = new Stamps(
            [.. new[] { Empty, Tombstone }.Select(EntryStamp.Of).OrderBy(stamp => stamp.Key.Hash)], IsLast: false),
        ["Stamps.nothing"] = new Stamps([], IsLast: true),
        ["FlushedUpTo"] = new FlushedUpTo("0123456789abcdef"),
        ["EventRefused"] = new EventRefused(0x1122334455667788),
        ["ScanPage"] = new ScanPage(Key, AfterStart: false, End: null, LiveAt: null, MaxEntries: 1, MaxBytes: 1),
        ["ScanPage.full"] = new ScanPage(Key, AfterStart: true, Long, 1_700_000_000_000, int.MaxValue, 256 * 1024),
        ["ScanPage.keys"] = new ScanPage(Key, AfterStart: false, null, null, 1, 1) { KeysOnly = true },
        ["ScanPage.small"] = new ScanPage(Key, AfterStart: false, null, null, 1, 1) { OmitsLargeValues = true },
        ["ScanPage.deadline"] = new ScanPage(Key, AfterStart: false, null, null, MaxEntries: 1, MaxBytes: 1)
        {
            Deadline = TimeSpan.Zero,
        },
        ["ScannedPage"] = new ScannedPage([Value, Empty, Expiring, Big, Tombstone], Next: Long),
        ["ScannedPage.last"] = new ScannedPage([Tombstone], Next: null),
        ["ScannedPage.nothing"] = new ScannedPage([], Next: null),
        ["PeerHello"] = Hello(Node, 0x1122334455667788),
        ["PeerHello.asked"] = Hello(Node, 1) with { AskedAt = 300 },
        ["OtherRing.identity"] = new OtherRing(Ring, Id: 5) { Identity = 6 },
        ["RingDigest.copies"] = Digest(Node, 5) with { DefaultFrom = 3 },
        ["RingNews.copies"] = News(Node, "ring") with { DefaultFrom = 1024 },
        ["RingDigest.grace"] = Digest(Node, 5) with { Grace = TimeSpan.FromDays(10) },
        ["RingNews.grace"] = News(Node, "ring") with { Grace = TimeSpan.FromDays(10) },
        ["RingDigest.restoring"] = Digest(Node, 5) with { IsRestoring = true },
        ["RingNews.restoring"] = News(Node, "ring") with { IsRestoring = true },
        ["RingDigest.loaded"] = Digest(Node, 5) with { IsRestoring = true, AwaitsApproval = true },
        ["RingNews.loaded"] = News(Node, "ring") with { IsRestoring = true, AwaitsApproval = true },
        ["RingDigest.zone"] = Digest(Node, 5) with { Zone = "a" },
        ["RingNews.zone"] = News(Node, "ring") with { Zone = "a" },
        ["RingDigest"] = Digest(Node, 0x1122334455667788),
        ["RingNews"] = News(Node, "ring 1122334455667788 1\n0 up 5 5 127.0.0.1:4053\n"),
        ["HintsPlease"] = new HintsPlease("127.0.0.1:4053"),
        ["HintsPlease.done"] = new HintsPlease("127.0.0.1:4053") { WantsTurn = false },
        ["HintsDelivered.wait"] = new HintsDelivered("127.0.0.1:4053", 0) { HasTurn = false },
        ["HintsDelivered"] = new HintsDelivered("127.0.0.1:4053", int.MaxValue),
        ["HintsDelivered.none"] = new HintsDelivered("127.0.0.1:4053", 0),
        ["RingNews.answer"] = News(Node, "ring") with { IsAnswer = true },
        ["PeerAlive"] = Alive(Node, 1),
        ["PeerAlive.settings"] = Alive(Node, 1) with { Settings = "a=1m\nb=off" },
        ["PeerAlive.faults"] = Alive(Node, 1) with { Faults = NodeFaults.CannotWrite },
        ["PeerAlive.time"] = Alive(Node, 1) with { AskedAt = 0, Time = 1_700_000_000_000 },
        ["PeerAlive.ring-time"] = Alive(Node, 1) with { AskedAt = 0, Time = 1, RingTime = 3_600_001 },
        ["PeerAlive.lead"] = Alive("a:1", 1) with { Lead = 0 },
        ["PeerAlive.guessing"] = Alive("a:1", 1) with { IsGuessing = true },
        ["PeerAlive.sent"] = Alive("a:1", 1) with { SentAt = 0 },
        ["PeerAlive.forwards"] = Alive("a:1", 1) with { ForwardClock = TimeSpan.Zero },
        ["PeerAlive.latency"] = Alive("a:1", 1) with { Latency = TimeSpan.FromMilliseconds(100) },
        ["PeerAlive.profile"] = Alive("a:1", 1) with { Profile = new("http://a:8080", "segments") },
        ["ForwardTransaction"] = ForwardSamples.Request,
        ["ForwardTransaction.trace"] = ForwardSamples.Request with { Trace = Trace },
        ["ForwardAnswered.declined"] = ForwardAnswered.Declined,
        ["ForwardAnswered.committed"] = ForwardSamples.Committed,
        ["ForwardAnswered.refused"] = ForwardSamples.Refused,
        ["ForwardAnswered.absent"] = ForwardSamples.RefusedAsAbsent,
        ["ForwardAnswered.not-added"] = ForwardSamples.NotAdded,
        ["ForwardAnswered.unknown"] = ForwardSamples.Unknown,
        ["PeerHello.answer"] = Hello("a:1", 1) with { Answer = Alive("a:1", 1) with { AskedAt = 7 }, HeldFor = 9 },
        ["PeerHello.progress"] = Hello(Node, 1) with { Own = new(1, 2, 3, 4), Seen = new(5, 6, 0, 0) },
        ["PeerAlive.progress"] = Alive(Node, 1) with { Own = new(1, 2, 3, 4), Seen = new(5, 6, 0, 0) },
        ["PeerHello.protocol"] = new PeerHello("a:1", 1),
        ["PeerAlive.protocol"] = new PeerAlive("a:1", 1),
        ["RingDigest.protocol"] = new RingDigest("a:1", 5),
        ["RingNews.protocol"] = new RingNews("a:1", "ring"),
        ["PeerCluster"] = new PeerCluster(
            "127.0.0.1:4053", 1, "akka.tcp://kv-cluster@127.0.0.1:40001", 3, "akka.tcp://kv-cluster@127.0.0.1:40002",
            KnowsReceiver: true, WantsAnswer: true),
        ["Parcel"] = ParcelOf((1u, new ReadReplica(Key)), (2u, new Held(Value))),
        ["DescribeNode"] = DescribeNode.Instance,
        ["DescribeNode.brief"] = new DescribeNode { IsBrief = true },
        ["DescribeNode.sample"] = new DescribeNode { SampleFor = TimeSpan.FromSeconds(5) },
        ["DescribeNode.slow"] = new DescribeNode { WantsSlow = true },
        ["NodeReport"] = Report,
        ["NodeReport.declined"] = Report with { Load = LoadSample.Declined },
        ["NodeReport.load"] = Report with
        {
            Load = new LoadSample(
                new(9, 8, 7, 300), new([new(new("key", "k\u00e9"), new(1, 2, 3, 4), 5)], 6),
                new([new(new("shop", "::1"), new(9, 8, 7, 300), 0)], 0)),
        },
        ["NodeReport.reason"] = Report with { State = "starting", Reason = "the clock is wrong" },
        ["NodeReport.least"] = Report with { Url = null, Peers = [], Hints = new HintReport(0, 0, 0, []) },
    };

    public static TheoryData<string> Names => [.. All.Keys];

    private static PeerHello Hello(string node, ulong run) => new(node, run) { Protocol = PeerProtocol.None };

    private static PeerAlive Alive(string node, ulong run) => new(node, run) { Protocol = PeerProtocol.None };

    private static RingDigest Digest(string node, ulong ring) => new(node, ring) { Protocol = PeerProtocol.None };

    private static RingNews News(string node, string ring) => new(node, ring) { Protocol = PeerProtocol.None };

    private static Parcel ParcelOf(params ReadOnlySpan<(uint Number, object Message)> messages)
    {
        var writer = new ParcelWriter(run: 7);
        foreach (var (number, message) in messages)
            Assert.True(writer.TryAdd(number, message, TimeSpan.Zero, int.MaxValue));
        return writer.Take(askedBy: 9, sent: 1_000, taken: 500);
    }
}
