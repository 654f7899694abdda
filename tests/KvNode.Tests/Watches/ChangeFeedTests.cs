using KvMessages;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

public sealed class ChangeFeedTests
{
    private static readonly Key Watched = Key.Of("k");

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

    private IEnumerable<int> Due() =>
        _feeds.All.Where(feed => _feeds.IsPollDue(feed, hasIntervalPassed: true)).Select(feed => feed.Member.Ordinal);
}
