using KvNode.Hints;

namespace KvNode.Tests.Hints;

public sealed class HintCountersTests
{
    [Fact]
    public void A_reader_of_the_backlogs_is_not_disturbed_by_a_delivery()
    {
        var (counters, backlog) = (new HintCounters(), new HintBacklog(Count: 1, Bytes: 10, OldestAt: 5));
        counters.SetPending("a:1", backlog);

        var pending = counters.Pending;
        counters.SetPending("a:1", HintBacklog.None);

        Assert.Equal(backlog, pending["a:1"]);
        Assert.Empty(counters.Pending);
    }
}
