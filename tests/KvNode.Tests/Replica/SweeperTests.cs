using Akka.Event;
using Akka.TestKit;
using KvNode.Clock;
using KvNode.Replica;
using KvNode.Storage;
using KvNode.Storage.Errors;
using KvNode.Storage.Scrub;
using KvNode.Storage.State;
using KvNode.Tests.Clock;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Replica;

/// <summary>The sweeper between a table in memory and partitions that the test plays.</summary>
public sealed class SweeperTests : ActorTest
{
    private const int Grace = 60_000;

    private readonly ManualTime _time = new();
    private readonly MemoryTable _table = new();
    private readonly WriteMonitor _writes = new();
    private readonly HybridClock _clock;
    private readonly TestProbe _partitions;

    public SweeperTests()
        : base(TestConfig.Local)
    {
        _partitions = CreateTestProbe();
        _clock = new HybridClock(
            _time, new MemoryCeiling(), 0,
            new ClockSettings(TimeSpan.FromMilliseconds(Grace), TimeSpan.FromSeconds(3)));
    }

    private long Due => _time.Milliseconds - Grace;

    [Fact]
    public void What_has_expired_for_longer_than_clocks_may_differ_is_sent_as_tombstones_of_the_same_version()
    {
        Fill(Put("a", 5, Due), Put("b", 6, Due + 1), Put("c", 7, Due - 1), Put("d", 8));
        var sweeper = Start(batch: 10);

        ExpectTombstones(sweeper, "c", "a");
    }

    [Fact]
    public void The_tombstone_of_a_lifted_value_has_its_tag()
    {
        var lifted = Put("a", 5, Due).Lift(Version.Of(9, 0, 0));
        Fill(lifted);
        Start(batch: 10);

        var sent = _partitions.ExpectMsg<WriteReplica>().Entry;

        Assert.Equal((true, lifted.Version, lifted.Tag), (sent.IsTombstone, sent.Version, sent.Tag));
    }

    [Fact]
    public void A_request_knows_the_stored_entry_until_its_key_is_written_or_its_page_is_over()
    {
        Fill(Put("a", 1, Due), Put("b", 1, Due));
        var sweeper = Start(batch: 2);
        var (first, second) = (_partitions.ExpectMsg<WriteReplica>(), _partitions.ExpectMsg<WriteReplica>());

        _writes.Record([Put("a", 2)]);

        Assert.Null(first.KnownEntry!());
        Assert.Equal(Put("b", 1, Due).WithoutValue(), second.KnownEntry!());
        Answer(sweeper, first);
        Answer(sweeper, second);
        _partitions.ExpectMsg<WriteReplica>();
        Assert.Null(second.KnownEntry!());
    }

    [Fact]
    public void A_clock_that_is_far_ahead_of_the_others_tombstones_nothing_before_its_time()
    {
        var now = _time.Milliseconds - _clock.Steady;
        PeerClock[] others = [.. "bc".Select(node => new PeerClock($"{node}", new ClockReading(now, now), true))];
        _clock.Comparison = ClockComparison.Of(3, now, others, Grace, isMade: true);
        Fill(Put("a", 5, Due), Put("b", 6, Due + 1));

        _time.Set(3_600_000);

        ExpectTombstones(Start(batch: 10), "a");
    }

    [Fact]
    public void A_page_follows_when_the_former_one_is_journaled()
    {
        Fill(Put("a", 1, Due), Put("b", 1, Due), Put("c", 1, Due));
        var sweeper = Start(batch: 2);

        var first = _partitions.ExpectMsg<WriteReplica>();
        var second = _partitions.ExpectMsg<WriteReplica>();
        Answer(sweeper, first);
        _partitions.ExpectNoMsg(TimeSpan.Zero);
        Answer(sweeper, second);

        ExpectTombstones(sweeper, "c");
    }

    [Fact]
    public void An_entry_with_an_intent_is_not_tombstoned_but_handed_to_a_reader()
    {
        Fill(ProbeResolver.WithIntent(Tombstone("a", 1)), ProbeResolver.WithIntent(Put("b", 1, Due)), Put("c", 1, Due));
        Sys.EventStream.Subscribe(TestActor, typeof(ExpiredIntents));

        ExpectTombstones(Start(batch: 2), "c");

        Assert.Equal(["a", "b"], ExpectMsg<ExpiredIntents>().Keys.Select(key => key.ToString()));
    }

    [Fact]
    public void The_next_sweep_begins_at_the_beginning()
    {
        Fill(Put("a", 1, Due));
        var sweeper = Start(batch: 10);

        for (var sweep = 0; sweep < 3; sweep++)
        {
            ExpectTombstones(sweeper, "a");
        }
    }

    [Fact]
    public void A_sweep_ends_when_a_partition_cannot_write_and_the_next_one_tries_again()
    {
        Fill(Put("a", 1, Due), Put("b", 1, Due));
        EventFilter.Warning(contains: "the journal fails").ExpectOne(() =>
        {
            var sweeper = Start(batch: 1);
            _partitions.ExpectMsg<WriteReplica>();
            sweeper.Tell(new ReplicaFailed("the journal fails"), _partitions.Ref);
        });
        _partitions.ExpectMsg<WriteReplica>();
    }

    [Fact]
    public void A_table_that_cannot_be_read_is_tried_again_with_the_next_sweep()
    {
        Fill(Put("a", 1, Due));
        _table.ReadFault = new EntryTableException("the disk is gone");
        var log = CreateTestProbe();
        Sys.EventStream.Subscribe(log.Ref, typeof(Warning));
        Start(batch: 1);
        Assert.Contains("the disk is gone", log.ExpectMsg<Warning>().ToString());

        _table.ReadFault = null;

        _partitions.ExpectMsg<WriteReplica>();
    }

    private void Fill(params KvMessages.Entry[] entries)
    {
        using var writer = _table.OpenWriter();
        writer.Merge(entries);
    }

    private IActorRef Start(int batch)
    {
        var defaults = NodeSettings.Read(ConfigLayers.Reference);
        var settings = defaults with
        {
            Storage = defaults.Storage with { SweepInterval = TimeSpan.FromMilliseconds(50), SweepBatch = batch },
            Clock = defaults.Clock with { MaxDrift = TimeSpan.FromMilliseconds(Grace) },
        };
        var table = MonitoredTable.Of(_table, new ReadErrors(new KnownDamage(), _time, Sys.Log));
        var writes = _writes;
        var partitions = _partitions.Ref;
        var clock = _clock;
        return Sys.ActorOf(Props.Create(() => new Sweeper(table, writes, partitions, settings.Storage, clock)));
    }

    private void ExpectTombstones(IActorRef sweeper, params string[] keys)
    {
        foreach (var key in keys)
        {
            var write = _partitions.ExpectMsg<WriteReplica>();
            Assert.Equal(key, write.Key.ToString());
            Assert.True(write.Entry.IsTombstone);
            Assert.Equal(_table.Row(write.Key)!.Version, write.Entry.Version);
            Answer(sweeper, write);
        }
    }

    private void Answer(IActorRef sweeper, WriteReplica write) =>
        sweeper.Tell(new Journaled(write.Entry.Version), _partitions.Ref);
}
