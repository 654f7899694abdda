using KvMessages.Admin;
using KvNode.Admin;
using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

public sealed class WallTimesTests
{
    private const long Wall = 1_800_000_000_000;
    private const long Day = 86_400_000;

    [Theory]
    [InlineData(2 * Day)]
    [InlineData(-2 * Day)]
    public void The_ages_of_hints_and_repairs_do_not_depend_on_the_lead_of_ring_time(long lead)
    {
        Assert.Equal(ClusterTables.Status(ClusterWith(lead: 0)), ClusterTables.Status(ClusterWith(lead)));
        Assert.Equal(ClusterTables.Hints(ClusterWith(lead: 0)), ClusterTables.Hints(ClusterWith(lead)));
    }

    [Fact]
    public void The_moment_between_reading_the_two_clocks_changes_no_time() =>
        Assert.Equal(Wall - 90_000, WallTimes.Of(ReportAt(Wall), Wall + 3).AntiEntropy!.RepairedAt);

    private static ClusterReport ClusterWith(long lead) =>
        Reports.RingOf(1).Report().With("a:1", _ => WallTimes.Of(ReportAt(Wall + lead), Wall + lead));

    private static NodeReport ReportAt(long ringTime) => ClusterAnswersTests.ReportOf("a:1") with
    {
        Time = Wall,
        Hints = new HintReport(1, 0, 0, [new PendingHints("b:1", 1, 100, ringTime - 30_000)]),
        AntiEntropy = new AntiEntropyReport(0, 0, 0, ringTime - 90_000),
    };
}
