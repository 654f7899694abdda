using KvMessages.Admin;
using KvNode.Admin;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Admin;

/// <summary>Rings of the nodes <c>a:1</c>, <c>b:1</c>, ..., whose zones are given as one word each.</summary>
internal static class ZonedReports
{
    public static RingState Unzoned(int nodes, int copies = 3) =>
        RingState.Of(Enumerable.Range(0, nodes).Select(AddressOf)).Started().Identified(copies: copies);

    public static ApplyZones Applying(string zones) => new(ByNode(zones));

    public static RingState Applied(string zones, int copies = 3) =>
        Unzoned(ByNode(zones).Count, copies).Moved(Applying(zones));

    /// <param name="zones">The configured ones; <c>-</c> = none, <c>?</c> = the node does not answer.</param>
    public static ClusterReport ConfiguredAs(this RingState ring, string zones)
    {
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        foreach (var (node, zone) in ByNode(zones))
        {
            if (zone == "?")
                answers.Fail(node, "it is gone");
            else
                answers.Add(ClusterAnswersTests.ReportOf(node) with { Zone = zone == "-" ? null : zone }, skew: 0);
        }

        return answers.Report(now: 0, from: 3);
    }

    private static Dictionary<string, string> ByNode(string zones) =>
        zones.Split(' ').Index().ToDictionary(zone => AddressOf(zone.Index), zone => zone.Item);

    private static string AddressOf(int index) => $"{(char)('a' + index)}:1";
}
