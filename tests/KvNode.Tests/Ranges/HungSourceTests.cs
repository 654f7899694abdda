using Akka.TestKit;
using KvMessages;
using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>Pages with <c>waitForAll</c>, after the reads of one node have hung for a whole timeout.</summary>
public sealed class HungSourceTests : RangeCoordinatorTest
{
    private const string Hung = "b:1";

    private static readonly TimeSpan PageTimeout = 20 * Long;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly RangeSource _source;

    public HungSourceTests()
        : base(SteppedScheduler.Config)
    {
        var store = StoreOf(1000 * Long, new MemoryTable());
        _source = store with { Rechecker = Sys.ActorOf(Rechecker.Props(store.Slow, PageTimeout)) };
        BeginPage("first");
        AskedFor();
        Advance(PageTimeout);
        Assert.Equal([Hung], LeftOut());
    }

    [Fact]
    public void No_later_page_waits_for_the_node_however_long_it_hangs()
    {
        for (var timeouts = 0; timeouts < 100; timeouts++)
        {
            GoWithout($"page {timeouts}");
            Advance(PageTimeout);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void A_node_that_has_recovered_gets_the_whole_timeout_again_without_a_range_going_without_it(int timeouts)
    {
        Assert.Equal("first", AskedFor());
        Advance(timeouts * PageTimeout);
        Servers[Hung].Reply(new ScannedPage([], null));

        Advance(Pause);
        Answer(Hung, [], next: null);

        WaitFor("second");
    }

    [Fact]
    public void A_node_that_fails_gets_the_whole_timeout_again_at_once()
    {
        Fail(Hung, "restarted");

        WaitFor("second");
    }

    [Theory]
    [InlineData(0.9, true)]
    [InlineData(1.1, false)]
    public void A_new_page_shows_that_the_node_has_recovered_only_if_it_is_in_time(double timeouts, bool recovers)
    {
        AskedFor();
        GoWithout("second");
        Assert.Equal("second", AskedFor());
        Advance(timeouts * PageTimeout);

        Servers[Hung].Reply(new ScannedPage([], null));

        if (recovers)
            WaitFor("third");
        else
            GoWithout("third");
    }

    [Fact]
    public void A_repeated_page_does_not_show_that_the_node_has_recovered()
    {
        Answer(Hung, [], next: null);

        GoWithout("second");
    }

    [Fact]
    public void After_each_late_page_the_node_is_asked_for_the_following_keys_also_beyond_the_range()
    {
        AskedFor();
        GoWithout("p", end: "q");
        Assert.Equal("p", AskedFor());

        Assert.Equal(("p5", true, "q"), AnswerLate(next: "p5"));
        Assert.Equal(("q", false, null), AnswerLate(next: null));

        GoWithout("r");
    }

    [Fact]
    public void A_node_that_stays_too_slow_is_not_rechecked_for_ever()
    {
        AskedFor();
        for (var page = 0; page < 29; page++)
            AnswerLate(next: $"k{page:D2}");

        Advance(PageTimeout);

        WaitFor("second");
    }

    /// <summary>As with a full disk, which can be read, but takes no new version of the ring.</summary>
    [Fact]
    public void A_node_that_keeps_another_version_of_the_ring_is_not_waited_for_again()
    {
        var ring = Stage.Replication.Ring;
        Assert.Equal(Stage.Replication.VersionOf(ring), Servers[Hung].ExpectMsg<ScanPage>().Ring);

        Servers[Hung].Reply(new OtherRing(ring.Version + 1, ring.Id));

        GoWithout("second");
    }

    [Fact]
    public void The_node_is_rechecked_with_pages_that_it_cannot_have_cached_and_once_for_each_timeout()
    {
        Assert.Equal("first", AskedFor());
        GoWithout("second");
        GoWithout("third");
        Assert.Equal("second", AskedFor());

        Advance(PageTimeout);
        GoWithout("fourth");

        Assert.Equal("fourth", AskedFor());
    }

    [Fact]
    public void Without_ranges_the_node_is_asked_no_more_and_its_timeout_is_forgotten_in_the_end()
    {
        AskedFor();

        for (var timeouts = 0; timeouts < 30; timeouts++)
            Advance(PageTimeout);

        Assert.False(Servers[Hung].HasMessages);
        BeginPage("second");
        Assert.Equal("second", AskedFor());
        Assert.False(Client.HasMessages);
    }

    private void GoWithout(string start, string? end = null)
    {
        BeginPage(start, end);
        Assert.Equal([Hung], LeftOut());
    }

    private void WaitFor(string start)
    {
        BeginPage(start);
        Advance(0.9 * PageTimeout);
        Answer(Hung, Values(start), next: null);
        Assert.Empty(LeftOut());
    }

    /// <returns>The page that the node is asked for next.</returns>
    private (string Start, bool AfterStart, string? End) AnswerLate(string? next)
    {
        Advance(PageTimeout);
        Servers[Hung].Reply(new ScannedPage([], next is null ? null : Key.Of(next)));
        Advance(Pause);
        var page = Servers[Hung].ExpectMsg<ScanPage>();
        return (page.Start.ToString(), page.AfterStart, page.End?.ToString());
    }

    private void BeginPage(string start, string? end = null)
    {
        var request = new RangeEntities(
            Key.Of(start), end is null ? null : Key.Of(end), 10, IsCluster: true, Quorum.Majority(3), PageTimeout);
        var range = RangeCoordinator.Props(request with { WaitsForAll = true }, Client.Ref, Stage.Replication, _source);
        Sys.ActorOf(range);
        Answer("a:1", [], next: null);
        Answer("c:1", [], next: null);
    }

    private string AskedFor() => Servers[Hung].ExpectMsg<ScanPage>().Start.ToString();

    private IEnumerable<string> LeftOut() => Client.ExpectMsg<RangeChunk>().LeftOut;

    private void Advance(TimeSpan time) => ((TestScheduler)Sys.Scheduler).Advance(time);
}
