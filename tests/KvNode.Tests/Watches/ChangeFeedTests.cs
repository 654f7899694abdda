using KvMessages;
using KvNode.Peers;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

public sealed class ChangeFeedTests
{
    private static readonly Key Watched = Key.Of("k");
    private static readonly Changes Empty = new([], new ChangeCursor(7, 3)) { HeldFor = TimeSpan.Zero };

    private readonly ModelRing _ring = new(nodes: 9);
    private readonly ChangeFeeds _feeds;

    public ChangeFeedTests() => _feeds = new ChangeFeeds(_ring.Ring, Quorum.Majority(3));

    [Fact]
    public void A_member_is_polled_only_while_a_watch_needs_it()
    {
        var poll = new WatchSources(_feeds, Watched);
        Assert.Equal(_ring.OwnersOf(Watched), Due());

        var stream = new WatchSources(_feeds, only: null);
        Assert.Equal(Enumerable.Range(0, 9), Due());

        stream.Unsubscribe();
        Assert.Equal(_ring.OwnersOf(Watched), Due());

        poll.Unsubscribe();
        Assert.Empty(Due());
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    public void Only_an_idle_feed_starts_afresh(bool isShared, bool isPolling, bool startsAfresh)
    {
        var (feed, cursor) = (_feeds.All[0], new ChangeCursor(7, 3));
        feed.Subscribe();
        _feeds.BeginPoll(feed, ringTime: 0);
        feed.Take(new Changes([], cursor));
        _feeds.BeginPoll(feed, ringTime: 0);
        feed.Fail(new ReplicaFailed("is down"));
        if (isPolling)
            _feeds.BeginPoll(feed, ringTime: 0);
        if (!isShared)
            feed.Unsubscribe();

        feed.Subscribe();

        Assert.Equal(startsAfresh ? default : cursor, feed.Cursor);
        Assert.Equal(startsAfresh, feed.Fault is null);
        Assert.Equal(startsAfresh, _feeds.IsPollDue(feed, hasIntervalPassed: false));
    }

    [Theory]
    [InlineData("empty", true)]
    [InlineData("change", false)]
    [InlineData("first gap", true)]
    [InlineData("more", false)]
    public void A_poll_is_held_only_after_an_empty_page(string last, bool isHeld)
    {
        var feed = PollAfter(last switch
        {
            "change" => Empty with { Entries = [new Change(Watched, Version.Of(1, 0, 0), false)] },
            "first gap" => Empty with { IsGap = true },
            "more" => Empty with { HasMore = true },
            _ => Empty,
        });

        Assert.Equal(isHeld, feed.IsHeld);
        Assert.Empty(Due());
    }

    [Theory]
    [InlineData("empty", true)]
    [InlineData("change", false)]
    [InlineData("gap", false)]
    [InlineData("new watch", false)]
    public void Only_a_poll_that_will_be_held_need_not_wait_for_the_interval(string last, bool isDue)
    {
        var changed = Empty with { Entries = [new Change(Watched, Version.Of(1, 0, 0), false)] };
        var feed = PollAfter(changed);

        feed.Take(last == "change" ? changed : Empty with { IsGap = last == "gap" });
        if (last == "new watch")
            feed.Subscribe();

        Assert.Equal(isDue, _feeds.IsPollDue(feed, hasIntervalPassed: false));
        _feeds.BeginPoll(feed, ringTime: 200);
        Assert.Equal(isDue, feed.IsHeld);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_new_watch_or_a_barrier_replaces_a_held_poll_with_a_prompt_one(bool isBarrier)
    {
        var feed = PollAfter(Empty);
        if (isBarrier)
            _feeds.Hurry();
        else
            feed.Subscribe();

        Assert.Equal(isBarrier, _feeds.IsPollDue(feed, hasIntervalPassed: false));
        Assert.Equal([0], Due());
        _feeds.BeginPoll(feed, ringTime: 0);
        Assert.False(feed.IsHeld);
        feed.Subscribe();
        Assert.Empty(Due());
    }

    [Fact]
    public void A_held_poll_dates_from_its_end_and_the_next_waits_for_the_interval()
    {
        var feed = PollAfter(Empty);

        feed.Take(Empty with { HeldFor = TimeSpan.FromSeconds(3) });

        Assert.Equal(3_100, feed.CaughtUpAt);
        Assert.False(_feeds.IsPollDue(feed, hasIntervalPassed: false));
    }

    [Fact]
    public void A_held_poll_that_a_new_ring_ends_is_repeated_once_without_a_fault()
    {
        var feed = PollAfter(Empty);

        Assert.False(feed.Fail(FencedAsker.Overtaken));

        Assert.True(_feeds.IsPollDue(feed, hasIntervalPassed: false));
        _feeds.BeginPoll(feed, ringTime: 0);
        Assert.True(feed.Fail(FencedAsker.Overtaken));
    }

    private ChangeFeed PollAfter(Changes page)
    {
        var feed = _feeds.All[0];
        feed.Subscribe();
        _feeds.BeginPoll(feed, ringTime: 0);
        feed.Take(page);
        _feeds.BeginPoll(feed, ringTime: 100);
        return feed;
    }

    private IEnumerable<int> Due() =>
        _feeds.All.Where(feed => _feeds.IsPollDue(feed, hasIntervalPassed: true)).Select(feed => feed.Member.Ordinal);
}
