using Akka.TestKit;
using KvMessages;
using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>Pages with <c>waitForAll</c>, after the reads of one node have hung for a whole timeout.</summary>
public sealed class HungSourceTests : RangeCoordinatorTest
{
    private const string Hung = "b:1";

    private static readonly TimeSpan PageTimeout = 20 * Long;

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
    [InlineData(0, true)]
    [InlineData(3, true)]
    [InlineData(0, false)]
    public void The_node_gets_the_whole_timeout_again_as_soon_as_it_answers(int furtherTimeouts, bool hasPage)
    {
        Assert.Equal("first", AskedFor());
        Advance(furtherTimeouts * PageTimeout);

        Servers[Hung].Reply(hasPage ? new ScannedPage([], null) : new ReplicaFailed("restarted"));

        BeginPage("second");
        Advance(0.9 * PageTimeout);
        Answer(Hung, Values("second"), next: null);
        Assert.Empty(LeftOut());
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

    private void GoWithout(string start)
    {
        BeginPage(start);
        Assert.Equal([Hung], LeftOut());
    }

    private void BeginPage(string start)
    {
        var request = new RangeEntities(Key.Of(start), null, 10, IsCluster: true, Quorum.Majority(3), PageTimeout);
        var range = RangeCoordinator.Props(request with { WaitsForAll = true }, Client.Ref, Stage.Replication, _source);
        Sys.ActorOf(range);
        Answer("a:1", [], next: null);
        Answer("c:1", [], next: null);
    }

    private string AskedFor() => Servers[Hung].ExpectMsg<ScanPage>().Start.ToString();

    private IEnumerable<string> LeftOut() => Client.ExpectMsg<RangeChunk>().LeftOut;

    private void Advance(TimeSpan time) => ((TestScheduler)Sys.Scheduler).Advance(time);
}
