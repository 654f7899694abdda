using KvHistory.Watches;

namespace KvHistory.Tests.Watches;

/// <summary>A value is named after its version. The clocks show the operations' ticks.</summary>
public sealed class WatchTests
{
    [Fact]
    public void A_stream_may_skip_repeat_and_delay_values() => Assert.Empty(Objections(
        Reset(0, 1), Synced(0, 2), Put(1, 10), Put(2, 20), Put(3, 30),
        Change(1, 0, 40), Synced(0, 40), Change(3, 0, 50), Change(3, 0, 60), Synced(35, 60)));

    [Fact]
    public void An_event_is_not_older_than_its_connection() =>
        Assert.NotEmpty(Objections(Put(1, 10), Put(2, 20), Change(1, 30, 40)));

    [Fact]
    public void An_event_shows_only_what_was_put_before()
    {
        Assert.NotEmpty(Objections(Change(1, 0, 5)));
        Assert.NotEmpty(Objections(Change(1, 0, 5), Put(1, 10)));
    }

    [Fact]
    public void An_unacknowledged_write_that_a_watcher_got_is_seen_by_later_reads()
    {
        HistoryEntry[] shown = [Ops.Put("1", 10, 11, Outcome.Unknown), Change(1, 0, 20)];

        Assert.Empty(Objections(shown));
        Assert.NotEmpty(Objections([.. shown, Ops.Get(null, 30, 31)]));
    }

    [Fact]
    public void Versions_do_not_fall_even_across_a_reset() => Assert.Contains("a watcher got", Assert.Single(
        Objections(Put(1, 10), Put(2, 20), Change(2, 0, 30), Reset(0, 31), Change(1, 0, 32))));

    [Fact]
    public void A_delete_event_needs_a_newer_deletion_or_an_expiry()
    {
        HistoryEntry[] events = [Change(2, 0, 40), Change(null, 0, 50)];

        Assert.Empty(Objections([Put(2, 20), Delete(3, 30), .. events]));
        Assert.Empty(Objections(Put(2, 20) with { ExpiresAt = 45 }, Change(2, 0, 40, expiresAt: 45), events[1]));
        Assert.Contains("nothing has deleted", Assert.Single(Objections([Delete(1, 10), Put(2, 20), .. events])));
    }

    [Fact]
    public void A_deleted_value_does_not_come_back() => Assert.Single(
        Objections(Put(1, 10), Delete(2, 20), Change(1, 0, 30), Change(null, 0, 31), Change(1, 0, 32)));

    [Theory]
    [InlineData(20, false)]
    [InlineData(22, true)]
    public void A_synced_copy_reflects_the_writes_that_were_acknowledged_before(long since, bool isMissed)
    {
        HistoryEntry[] known = [Put(1, 10), Change(1, 12, 15), Synced(12, 15)];

        Assert.Equal(isMissed, Objections(Put(2, 20), Synced(since, 30)).Count > 0);
        Assert.Equal(isMissed, Objections([.. known, Put(2, 20), Synced(since, 30)]).Count > 0);
        Assert.Equal(isMissed, Objections([.. known, Delete(2, 20), Synced(since, 30)]).Count > 0);
        Assert.Equal(isMissed, Objections(Put(2, 20), Notice(NoticeKind.Unchanged, since, 30)).Count > 0);
    }

    [Fact]
    public void Neither_a_later_write_nor_a_reset_hides_a_missed_change()
    {
        HistoryEntry[] missed = [Synced(0, 1), Put(1, 10), Synced(20, 21)];

        Assert.NotEmpty(Objections([.. missed, Delete(2, 30), Synced(40, 41)]));
        Assert.NotEmpty(Objections([.. missed, Reset(20, 30), Change(1, 20, 31), Synced(20, 32)]));
    }

    [Fact]
    public void A_reset_lists_every_key_again() =>
        Assert.NotEmpty(Objections(Put(1, 10), Change(1, 20, 21), Synced(20, 21), Reset(20, 30), Synced(20, 31)));

    [Fact]
    public void Writes_below_a_quorum_and_outside_the_prefix_may_be_missing() =>
        Assert.Empty(Objections(Put(1, 10) with { Ack = 1 }, Put(2, 10) with { Key = "other" }, Synced(20, 21)));

    [Fact]
    public void A_stream_shows_no_key_outside_its_prefix() => Assert.Contains(
        "outside", Assert.Single(Objections(Put(1, 10), Change(1, 0, 20), Synced(0, 21) with { Key = "other" })));

    [Fact]
    public void Expiry_counts_at_once_for_a_long_poll_but_not_for_a_stream()
    {
        HistoryEntry[] known = [Put(1, 10) with { ExpiresAt = 25 }, Change(1, 0, 20, expiresAt: 25)];

        Assert.Empty(Objections([.. known, Synced(30, 31)]));
        Assert.NotEmpty(Objections([.. known, Notice(NoticeKind.Unchanged, 30, 31)]));
    }

    [Fact]
    public void A_long_poll_reports_only_a_difference()
    {
        var polled = Change(1, 20, 21) with { Kind = NoticeKind.Polled };

        Assert.Empty(Objections(Put(1, 10), polled));
        Assert.Single(Objections(Put(1, 10), polled, polled with { Since = 30, At = 31 }));
    }

    [Fact]
    public void A_connection_may_have_more_events_than_the_search_has_slots() => Assert.Empty(Objections(
    [
        .. Enumerable.Range(1, 200).SelectMany(turn => turn % 2 == 1 && turn < 150
            ? new HistoryEntry[] { Put((ulong)turn, 10 * turn), Change((ulong)turn, 0, (10 * turn) + 5) }
            : [Delete((ulong)turn, 10 * turn), Change(null, 0, (10 * turn) + 5), Change(null, 0, (10 * turn) + 6)]),
    ]));

    [Theory]
    [InlineData(2UL, "2", null, 0)]
    [InlineData(1UL, "2", null, 1)]
    [InlineData(null, "2", null, 1)]
    [InlineData(null, "2", 25L, 0)]
    [InlineData(2UL, "2", 25L, 0)]
    [InlineData(2UL, null, null, 1)]
    public void A_copy_at_rest_equals_the_replicas(ulong? copied, string? held, long? expiresAt, int objections)
    {
        ReplicaSnapshot[] atRest =
            [new(0, 30, new Dictionary<string, ReplicaEntry> { ["k"] = new(2, held, expiresAt) })];

        Assert.Equal(objections, WatchCopies.Objections([Change(copied, 0, 20), Synced(30, 31)], atRest).Count);
        Assert.Empty(WatchCopies.Objections([Change(copied, 0, 20), Synced(29, 31)], atRest));
    }

    private static List<string> Objections(params HistoryEntry[] history)
    {
        var operations = history.OfType<Operation>().ToList();
        var notices = history.OfType<WatchNotice>().ToList();
        var reads = new WatchReads(operations, from: 3).Of(notices);
        return
        [
            .. HistoryChecker.Objections([.. operations, .. reads]),
            .. WatchOrder.Objections(reads, operations),
            .. WatchCopies.Objections(notices, atRest: []),
        ];
    }

    private static Operation Put(ulong version, long start) =>
        Ops.Put($"{version}", start, start + 1) with { Version = version };

    private static Operation Delete(ulong version, long start) =>
        Ops.Delete(start, start + 1) with { Version = version };

    private static WatchNotice Change(ulong? version, long since, long at, long? expiresAt = null) =>
        Notice(NoticeKind.Change, since, at) with
        {
            Item = version is { } tag ? new RangeItem("k", $"{tag}", tag, expiresAt) : null,
        };

    private static WatchNotice Reset(long since, long at) => Notice(NoticeKind.Reset, since, at);

    private static WatchNotice Synced(long since, long at) => Notice(NoticeKind.Synced, since, at);

    private static WatchNotice Notice(NoticeKind kind, long since, long at) =>
        new() { Client = 9, Node = 0, Kind = kind, Key = "k", Since = since, At = at, Clocks = new(since, at) };
}
