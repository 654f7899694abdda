using System.Text.Json;
using KvMessages.Admin;
using KvNode.Admin;

namespace KvNode.Tests.Admin;

public sealed class BriefReportTests
{
    private const long Start = 1_800_000_000_000;

    [Fact]
    public void The_report_of_a_hundred_busy_nodes_has_a_tenth_of_the_bytes_and_at_most_2_KB_a_node()
    {
        var ring = RingOf(100);

        var (full, brief) = (BytesOf(ring, report => report), BytesOf(ring, report => BriefReport.Of(report, ring)));

        Assert.InRange(brief, 1, Math.Min(full / 10, 200_000));
    }

    [Theory]
    [InlineData(8, 120)]
    [InlineData(9, 61)]
    [InlineData(100, 11)]
    public void Samples_are_merged_by_the_size_of_the_ring_and_keep_their_sums(int nodes, int samples)
    {
        var ring = RingOf(nodes);
        var full = BusyNode(ring, ring.Members[0]);

        var brief = BriefReport.Of(full, ring);

        var recent = brief.Traffic.Recent;
        Assert.Equal((samples, full.Traffic.Recent[^1]), (recent.Count, recent[^1]));
        Assert.Equal(Totals(full), Totals(brief));
        Assert.Equal(recent, BriefReport.Of(brief, ring).Traffic.Recent);
    }

    private static (int Seconds, int Requests, int Errors, double? P99Ms) Totals(NodeReport report)
    {
        var recent = report.Traffic.Recent;
        return (
            recent.Sum(one => one.Seconds), recent.Sum(one => one.Requests), recent.Sum(one => one.Errors),
            recent.Max(one => one.P99Ms));
    }

    private static HashRing RingOf(int nodes) =>
        HashRing.Of(RingState.Of(Enumerable.Range(1, nodes).Select(node => $"10.0.0.{node}:4053")));

    private static int BytesOf(HashRing ring, Func<NodeReport, NodeReport> form)
    {
        var answers = new ClusterAnswers(ring, ring.Members[0]);
        foreach (var member in ring.Members)
            answers.Add(form(BusyNode(ring, member)), skew: 0);
        return JsonSerializer.SerializeToUtf8Bytes(answers.Report(Start, 3), AdminJson.Default.ClusterReport).Length;
    }

    /// <summary>It has run for ten minutes, and finds one peer slow.</summary>
    private static NodeReport BusyNode(HashRing ring, RingMember node) =>
        ClusterAnswersTests.ReportOf(node.Address) with
        {
            Traffic = new TrafficReport(
                [new OperationCount("put", "ok", 1_000_000)], InFlight: 5,
                [.. Enumerable.Range(0, 120).Select(i => new TrafficSample(Start + 5000 * i, 5, 9000, i, 1.25, i))]),
            Peers =
            [
                .. ring.Members.Where(peer => peer != node).Select((peer, index) =>
                    new PeerReport(peer.Address, index == 0 ? "slow" : "up", null, 12.345, 0.512, 1.024, 0)),
            ],
        };
}
