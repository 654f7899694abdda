using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Scrub;
using static KvNode.Tests.Storage.Scrub.ScriptedTable;

namespace KvNode.Tests.Storage.Scrub;

public sealed class ScrubberTests : ActorTest
{
    private static readonly TimeSpan Never = TimeSpan.FromDays(1);

    private readonly KnownDamage _damage = new();

    public ScrubberTests()
        : base(TestConfig.Local)
    {
    }

    [Fact]
    public void A_healthy_table_is_one_line_in_the_log() => EventFilter
        .Info(contains: "scrub of scripted.db: no damage in 2 rows, 22 bytes")
        .ExpectOne(() => Start(new ScriptedTable(Good("a"), Good("b")), Never));

    [Fact]
    public void Damage_is_logged_with_its_location_and_remedy_and_is_remembered()
    {
        var table = new ScriptedTable(Good("a"), Damaged("b", "b"), Good("c"));
        EventFilter.Error(contains: "scripted.db is damaged between 'a' and 'c': reads of missing keys in this "
            + "range will fail. Restore a backup of the whole data folder").ExpectOne(() =>
            EventFilter.Error(contains: "scrub of scripted.db: 1 damaged rows and 1 damaged key ranges in 3 rows")
                .ExpectOne(() => Start(table, Never)));

        Assert.Equal([new DamagedRange(Key.Of("a"), Key.Of("c"))], _damage.Ranges);
        Assert.Equal(1, _damage.Rows);
    }

    [Fact]
    public void A_row_that_was_mended_is_forgotten_with_the_next_scrub()
    {
        var table = new ScriptedTable(Good("a"), Damaged("b", "b"), Good("c"));
        Start(table, TimeSpan.FromMilliseconds(10));
        AwaitCondition(() => _damage.Ranges.Count == 1);

        table.Rows = [Good("a"), Good("b"), Good("c")];

        AwaitCondition(() => _damage.Ranges.Count == 0 && _damage.Rows == 0);
    }

    [Fact]
    public void A_table_that_cannot_be_read_is_tried_again()
    {
        var table = new ScriptedTable(Good("a"), Damaged("b", "b")) { Fault = new EntryTableException("gone") };
        Start(table, Never);
        AwaitCondition(() => table.Scans > 3);
        Assert.Empty(_damage.Ranges);

        table.Fault = null;

        AwaitCondition(() => _damage.Ranges.Count == 1);
    }

    [Fact]
    public void Damage_that_a_read_meets_starts_a_scrub()
    {
        var table = new ScriptedTable(Good("a"), Good("b"), Good("c"));
        EventFilter.Info(contains: "no damage").ExpectOne(() => Start(table, Never));
        table.Rows = [Good("a"), Damaged("b", "b"), Good("c")];

        _damage.MeetNear(Key.Of("b"));

        AwaitCondition(() => _damage.Ranges.Count == 1);
        Assert.Equal(1, _damage.Count);
    }

    [Fact]
    public void A_scrub_clears_a_key_that_can_be_read_again()
    {
        EventFilter.Info(contains: "no damage").ExpectOne(() => Start(new ScriptedTable(Good("a")), Never));

        _damage.MeetNear(Key.Of("a"));

        AwaitCondition(() => _damage.Count == 0);
    }

    [Fact]
    public void A_scrub_does_not_clear_damage_that_was_met_while_it_ran()
    {
        _damage.BeginScrub();
        _damage.MeetNear(Key.Of("a"));

        _damage.Set([], rows: 0);
        _damage.EndScrub();

        Assert.Equal(1, _damage.Count);
    }

    private IActorRef Start(IEntryTable table, TimeSpan interval)
    {
        var settings = Samples.Settings with
        {
            ScrubRate = 1 << 30,
            ScrubInterval = interval,
            RestartBackoffMin = TimeSpan.FromMilliseconds(1),
            RestartBackoffMax = TimeSpan.FromMilliseconds(20),
        };
        return Sys.ActorOf(Scrubber.Props(table, _damage, settings, TimeProvider.System, store: null));
    }
}
