using KvMessages.Admin;
using KvNode.Admin;

namespace KvNode.Tests.Admin;

/// <summary>Cluster reports as the first node of a ring would make them.</summary>
internal static class Reports
{
    public static RingState RingOf(int nodes) => RingState.Of("abcde"[..nodes].Select(name => $"{name}:1"));

    public static ClusterReport Report(this RingState ring, params string[] silent) =>
        ring.Report(copies: 1, silent);

    public static ClusterReport Report(this RingState ring, int copies, string[] silent)
    {
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        foreach (var node in silent)
            answers.Fail(node, "it is gone");
        foreach (var node in answers.Missing)
            answers.Add(ClusterAnswersTests.ReportOf(node.Address), skew: 0);
        return answers.Report(now: 0, from: Math.Min(copies, ring.Members.Length));
    }

    public static ClusterReport Seeing(this ClusterReport cluster, string node, string peer, string state) =>
        cluster.With(node, report => report with { Peers = [new PeerReport(peer, state, null, 0, 0, 0, 0)] });

    public static ClusterReport Doing(this ClusterReport cluster, string node, TransferReport transfer) =>
        cluster.With(node, report => report with { Transfer = transfer });

    /// <param name="code">The code of a fault of the storage.</param>
    public static NodeReport Suffering(this NodeReport report, string code) =>
        report with { Storage = report.Storage with { Faults = [new StorageFault(code, "the test says so")] } };

    public static ClusterReport With(this ClusterReport cluster, string node, Func<NodeReport, NodeReport> change)
    {
        var all = cluster.Members.Select(one => one.Address == node ? one with { Report = change(one.Report!) } : one);
        return cluster with { Members = [.. all] };
    }
}
