using KvMessages.Admin;
using KvNode.Admin.Top;
using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>Asks all nodes of the ring at the same time for a sample of their load, or their slow requests.</summary>
/// <param name="grace">Added to the report's timeout, since the nodes in question may be overloaded.</param>
internal sealed class RingSampling(IRemoting remoting, AdminSettings settings, Replication replication, TimeSpan grace)
{
    /// <returns>One answer for each node of a cluster report, in its order.</returns>
    public Task<NodeLoad[]> TakeAsync(TimeSpan duration, CancellationToken end) =>
        AskAllAsync(new DescribeNode { SampleFor = duration }, NodeLoad.Of, NodeLoad.Without, end);

    /// <param name="limit">The most requests to return.</param>
    public async Task<SlowReport> CollectSlowAsync(int limit, CancellationToken end) => SlowReport.Merge(
        await AskAllAsync(new DescribeNode { IsBrief = true, WantsSlow = true }, SlowIn, SlowReport.Without, end),
        limit);

    private static SlowReport SlowIn(string node, NodeReport report) =>
        report.Slow ?? SlowReport.Without(node, $"its release, {report.Version}, keeps no slow requests");

    /// <param name="without">Gets a node, and the reason why it has not reported.</param>
    private Task<T[]> AskAllAsync<T>(
        DescribeNode request, Func<string, NodeReport, T> of, Func<string, string, T> without, CancellationToken end)
    {
        var nodes = new ClusterAnswers(replication.Ring, replication.Peers.Self.Member).Missing;
        return Task.WhenAll(nodes.Select(member => AskAsync(member.Address)));

        async Task<T> AskAsync(string node)
        {
            var peer = replication.Peers.FindOther(node);
            if (ClusterInquiry.ReasonNotToAsk(peer, settings) is { } reason)
                return without(node, reason);
            var timeout = request.SampleFor + settings.ReportTimeout + grace;
            try
            {
                return of(node, await remoting.Resolve(node, Reporter.Name).Ask<NodeReport>(request, timeout, end));
            }
            catch (AskTimeoutException)
            {
                return without(node, peer?.Condition.Reason ?? Deadline.Explain(timeout));
            }
        }
    }
}
