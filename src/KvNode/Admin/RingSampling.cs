using KvMessages.Admin;
using KvNode.Admin.Top;
using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>Has all nodes of the ring sample their load at the same time.</summary>
/// <param name="grace">Added to the report's timeout, since the nodes in question may be overloaded.</param>
internal sealed class RingSampling(IRemoting remoting, AdminSettings settings, Replication replication, TimeSpan grace)
{
    /// <returns>One answer for each node of a cluster report, in its order.</returns>
    public Task<NodeLoad[]> TakeAsync(TimeSpan duration, CancellationToken end) => Task.WhenAll(
        new ClusterAnswers(replication.Ring, replication.Peers.Self.Member).Missing
            .Select(member => AskAsync(member.Address, duration, end)));

    private async Task<NodeLoad> AskAsync(string node, TimeSpan duration, CancellationToken end)
    {
        var peer = replication.Peers.FindOther(node);
        if (ClusterInquiry.ReasonNotToAsk(peer, settings) is { } reason)
            return NodeLoad.Without(node, reason);
        var reporter = remoting.Resolve(node, Reporter.Name);
        var timeout = duration + settings.ReportTimeout + grace;
        try
        {
            var report = await reporter.Ask<NodeReport>(new DescribeNode { SampleFor = duration }, timeout, end);
            return NodeLoad.Of(node, report);
        }
        catch (AskTimeoutException)
        {
            return NodeLoad.Without(node, peer?.Condition.Reason ?? Deadline.Explain(timeout));
        }
    }
}
