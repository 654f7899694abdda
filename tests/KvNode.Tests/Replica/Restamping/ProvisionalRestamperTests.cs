using Akka.TestKit;
using KvMessages;
using KvNode.Clock;
using KvNode.Replica.Journaling;
using KvNode.Replica.Restamping;
using KvNode.Tests.Clock;

namespace KvNode.Tests.Replica.Restamping;

/// <summary>The partitions are a probe.</summary>
public sealed class ProvisionalRestamperTests : ActorTest
{
    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly MemoryProvisional _provisional = new();
    private readonly MemoryTable _table = new();
    private readonly TestProbe _partitions;
    private HybridClock _clock;
    private ProvisionalWrites _writes;

    public ProvisionalRestamperTests()
        : base(TestConfig.Local)
    {
        _partitions = CreateTestProbe();
        (_clock, _writes) = Begin();
    }

    [Fact]
    public void Provisional_writes_are_restamped_when_a_peer_is_heard()
    {
        var timer = Start();
        Assert.True(_writes.TryBegin(Key.Of("a")));
        Store("a");
        Store("of others");
        _clock.Comparison = ClockComparison.Alone;
        _partitions.ExpectNoMsg(TimeSpan.FromMilliseconds(50));

        _writes.End();

        Answer("a");
        ExpectTerminated(timer);
        Assert.False(_clock.IsApart);
        Assert.False(_writes.TryBegin(Key.Of("a")));
    }

    [Fact]
    public void After_a_run_without_peers_all_entries_are_scanned()
    {
        Store("a");
        _time.Milliseconds += 10_000;
        (_clock, _writes) = Begin();
        Store("b");
        _time.Milliseconds += 10_000;
        _clock.Comparison = ClockComparison.Alone;

        var timer = Start();

        Answer("a", "b");
        ExpectTerminated(timer);
    }

    [Fact]
    public void A_failed_restamp_is_retried_and_the_node_stays_apart_until_then()
    {
        Assert.True(_writes.TryBegin(Key.Of("a")));
        Store("a");
        _writes.End();
        _clock.Comparison = ClockComparison.Alone;

        var timer = EventFilter.Warning(contains: "the journal fails").ExpectOne(() =>
        {
            var started = Start();
            _partitions.ExpectMsg<RestampReplica>();
            started.Tell(new ReplicaFailed("the journal fails"), _partitions);
            return started;
        });

        Assert.True(_clock.IsApart);
        Answer("a");
        ExpectTerminated(timer);
        Assert.False(_clock.IsApart);
    }

    private (HybridClock, ProvisionalWrites) Begin()
    {
        var clock = new HybridClock(
            _time, _ceiling, 0, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)), _provisional);
        return (clock, new ProvisionalWrites(clock, maxKeys: 1_000));
    }

    private void Store(string key)
    {
        Assert.True(_clock.TryNext(out var version));
        _time.Milliseconds += 1;
        using var writer = _table.OpenWriter();
        writer.Merge([Entry.Put(Key.Of(key), version, new byte[] { 1 })]);
    }

    private IActorRef Start()
    {
        var table = _table;
        var partitions = _partitions.Ref;
        var clock = _clock;
        var writes = _writes;
        return Watch(Sys.ActorOf(Props.Create(() => new ProvisionalRestamper(
            table, partitions, clock, writes, JournalBarrier.OfSyncedCommits, NodeLimits.Default))));
    }

    private void Answer(params string[] keys)
    {
        foreach (var key in keys)
        {
            Assert.Equal(key, _partitions.ExpectMsg<RestampReplica>().Key.ToString());
            _partitions.Reply(new Journaled(Version.Of(1, 0, 0)));
        }
    }
}
