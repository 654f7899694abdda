using KvMessages;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

public sealed class ChangeRecorderTests : ActorTest
{
    [Theory]
    [InlineData(60_000, false)]
    [InlineData(60_001, true)]
    public void The_log_ends_when_nobody_has_asked_within_linger(int milliseconds, bool isGap)
    {
        var time = new ManualTime();
        var recorder = new ChangeRecorder(TestNode.In(Sys) with { Time = time }, Samples.Settings);
        var poll = new ReadChanges(ChangeFilter.Of(KeyPrefix.Empty), default);
        poll = poll with { After = Assert.IsType<Changes>(recorder.Read(poll)).Next };

        time.Milliseconds += milliseconds;
        recorder.Record([Samples.Put("k", 1)]);

        Assert.Equal(isGap, Assert.IsType<Changes>(recorder.Read(poll)).IsGap);
    }

    [Fact]
    public void A_held_poll_outlasts_other_keys_and_linger_and_ends_with_a_wanted_change()
    {
        var time = new ManualTime();
        var (recorder, _) = Holding(time);

        time.Milliseconds += 70_000;
        recorder.Record([Samples.Put("other", 1)]);
        recorder.Record([Samples.Put("k", 2)]);

        var page = ExpectMsg<Changes>();
        Assert.Equal(Key.Of("k"), Assert.Single(page.Entries).Key);
        Assert.Equal(TimeSpan.FromSeconds(70), page.HeldFor);
    }

    [Fact]
    public void A_held_poll_ends_before_its_cursor_is_a_page_behind()
    {
        var (recorder, _) = Holding(new ManualTime());

        for (var i = 0; i < ChangeLog.PageScan; i++)
            recorder.Record([Samples.Put("other", 1)]);

        var page = ExpectMsg<Changes>();
        Assert.Equal((0, false, false), (page.Entries.Count, page.IsGap, page.HasMore));
        Assert.Equal(ChangeLog.PageScan / 2 + 1, page.Next.Position);
    }

    [Fact]
    public void A_node_has_one_held_poll_which_fails_when_the_log_ends()
    {
        var (recorder, poll) = Holding(new ManualTime());
        var next = CreateTestProbe();

        Assert.True(recorder.Take(poll, next));
        Assert.False(recorder.Take(poll with { Hold = TimeSpan.Zero }, TestActor));
        recorder.Suspend();

        ExpectMsg<Changes>();
        ExpectMsg<Changes>();
        next.ExpectMsg<ReplicaFailed>();
    }

    [Fact]
    public void An_expiry_ends_a_held_poll_and_is_marked()
    {
        var (recorder, _) = Holding(new ManualTime());
        var tombstone = Samples.Put("k", 1, expiresAt: 5).Expire();

        Assert.True(recorder.TryReceive(new ValuesExpired([tombstone]), TestActor, timers: null!));

        Assert.Equal([Change.Of(tombstone) with { IsExpiry = true }], ExpectMsg<Changes>().Entries);
    }

    [Fact]
    public void Only_polls_ask_for_expiries_and_each_notice_outlasts_the_next_poll()
    {
        var time = new ManualTime();
        var recorder = new ChangeRecorder(TestNode.In(Sys) with { Time = time }, Samples.Settings);
        Sys.EventStream.Subscribe(TestActor, typeof(LogPolled));

        recorder.Record([Samples.Put("k", 1)]);
        TestActor.Tell("no poll so far");
        for (var poll = 0; poll < 50; poll++, time.Milliseconds += 50)
            recorder.Take(new ReadChanges(ChangeFilter.Of(KeyPrefix.Empty), default), ActorRefs.Nobody);
        TestActor.Tell("2.5 s of polls");

        ExpectMsg("no poll so far");
        Assert.Equal(TimeSpan.FromSeconds(4), ExpectMsg<LogPolled>().For);
        ExpectMsg<LogPolled>();
        ExpectMsg("2.5 s of polls");
    }

    private (ChangeRecorder Recorder, ReadChanges Poll) Holding(ManualTime time)
    {
        var recorder = new ChangeRecorder(TestNode.In(Sys) with { Time = time }, Samples.Settings);
        var poll = new ReadChanges(ChangeFilter.Of(KeyPrefix.Of("k")), default) { Hold = TimeSpan.FromMinutes(2) };
        Assert.False(recorder.Take(poll, TestActor));
        poll = poll with { After = ExpectMsg<Changes>().Next };
        Assert.True(recorder.Take(poll, TestActor));
        return (recorder, poll);
    }
}
