using KvMessages;
using KvMessages.Repair;
using KvNode.Health;
using KvNode.Replica;
using KvNode.Storage;
using KvNode.Storage.Errors;
using KvNode.Storage.Scrub;
using KvNode.Storage.Trees;
using KvNode.Tests.Storage.Scrub;
using static KvNode.Tests.Storage.Scrub.ScriptedTable;

namespace KvNode.Tests.Health;

public sealed class ReadProberTests : ActorTest
{
    private readonly ScriptedTable _rows = new(Good("a"));
    private readonly KnownDamage _damage = new();
    private readonly FailingDigests _digests = new();
    private readonly DigestIndex _index;
    private readonly ReadErrors _errors;
    private readonly MonitoredTable _table;
    private readonly IActorRef _prober;

    public ReadProberTests()
        : base(TestConfig.Local)
    {
        _errors = new ReadErrors(_damage, TimeProvider.System, Sys.Log);
        _table = MonitoredTable.Of(_rows, _errors);
        _index = new DigestIndex(new MonitoredDigests(_digests, _errors), _table, syncJournal: () => { });
        _prober = Sys.ActorOf(Props.Create(() => new ReadProber(_table, _index, _errors)));
    }

    [Fact]
    public void A_probe_fails_with_whatever_the_table_throws_and_succeeds_afterwards()
    {
        _rows.Rows = [("health", new EntryTableException("input/output error"))];
        Assert.Equal("input/output error", Probe(ProbeKind.Read).Failure);

        _rows.Rows = [("health", new InvalidOperationException("a bug of a custom table"))];
        Assert.Equal("a bug of a custom table", Probe(ProbeKind.Read).Failure);

        _rows.Rows = [];
        Assert.Null(Probe(ProbeKind.Read).Failure);
    }

    [Fact]
    public void A_probe_that_meets_damage_is_no_success()
    {
        _rows.Rows = [Hole("health")];

        Assert.True(Probe(ProbeKind.Read) is { Failure: "malformed", IsDamage: true });
        Assert.Equal(1, _damage.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_failed_read_is_repeated_until_it_succeeds(bool isScan)
    {
        _rows.Rows = [Good("a"), ("b", new EntryTableException("bad sector"))];
        Assert.Throws<EntryTableException>(() => Read(isScan));

        for (var i = 0; i < 3; i++)
            Assert.Equal("bad sector", Probe(ProbeKind.Retry).Failure);
        _rows.Rows = [Good("a"), Good("b")];

        Assert.Null(Probe(ProbeKind.Retry).Failure);
        Assert.True(_errors.AreOver);
        Assert.Equal((4, 0), (_errors.Failed, _errors.Damaged));
    }

    [Theory]
    [InlineData(nameof(IDigestStore.Drain))]
    [InlineData(nameof(IDigestStore.Find))]
    [InlineData(nameof(IDigestStore.List))]
    public void A_failed_read_of_the_index_is_repeated_until_it_succeeds(string failing)
    {
        _digests.Failing = failing;
        Assert.ThrowsAny<EntryTableException>(() =>
        {
            _index.DigestOf(Key.Of("a"));
            _index.List(partition: 0, buckets: [0], after: null, limit: 1);
        });

        for (var i = 0; i < 3; i++)
            Assert.Equal("bad sector", Probe(ProbeKind.Retry).Failure);
        Assert.False(_errors.AreOver);
        _digests.Failing = null;

        Assert.Null(Probe(ProbeKind.Retry).Failure);
        Assert.True(_errors.AreOver);
    }

    [Fact]
    public void One_bad_key_fails_only_one_ordinary_probe()
    {
        _rows.Rows = [("b", new EntryTableException("bad sector"))];
        Assert.Throws<EntryTableException>(() => Read(isScan: false));

        Assert.Equal("bad sector", Probe(ProbeKind.Read).Failure);
        Assert.Null(Probe(ProbeKind.Read).Failure);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Damage_is_counted_each_time_but_logged_once_and_left_to_the_scrub(bool isScan)
    {
        _rows.Rows = [Good("a"), Hole("b")];

        EventFilter.Error(contains: "a read has met damage").ExpectOne(() =>
        {
            Assert.Throws<TableDamagedException>(() => Read(isScan));
            Assert.Throws<TableDamagedException>(() => Read(isScan));
        });

        Assert.Equal((2, 1), (_errors.Damaged, _damage.Count));
        Assert.True(_errors.AreOver);
    }

    private void Read(bool isScan)
    {
        FailedRead read = isScan ? new FailedScan(Key.Of("a"), To: null) : new FailedLookup(Key.Of("b"));
        using var reader = _table.OpenReader();
        read.Repeat(reader);
    }

    private ProbeResult Probe(ProbeKind kind)
    {
        _prober.Tell(new StorageProbe(kind, TestActor, 0), ActorRefs.NoSender);
        return ExpectMsg<ProbeResult>();
    }

    /// <summary>A complete and empty index.</summary>
    private sealed class FailingDigests : IDigestStore
    {
        private readonly MemoryDigests _inner = new();

        /// <summary>The name of the method that fails.</summary>
        public string? Failing { get; set; }

        public int BatchSize => _inner.BatchSize;

        public bool NeedsJournalSync => false;

        public void Enqueue(IReadOnlyList<Entry> entries) => _inner.Enqueue(entries);

        public void Drain(Action<ArraySegment<EntryStamp>> fold)
        {
            if (Failing == nameof(Drain))
                throw new UnreadableQueueException(new EntryTableException("bad sector"));
        }

        public Key? ReadPosition() => null;

        public void WritePosition(Key? next) => throw new NotSupportedException();

        public IReadOnlyList<TreeBranch> ReadBranches() => [];

        public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests) =>
            Failing == nameof(Find) ? throw new EntryTableException("bad sector") : _inner.Find(digests);

        public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches) =>
            throw new NotSupportedException();

        public IReadOnlyList<EntryStamp> List(DigestRange range, int limit) =>
            Failing == nameof(List) ? throw new EntryTableException("bad sector") : [];
    }
}
