using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Requests;

namespace KvNode.Hosting;

/// <summary>
/// Counts what a member refuses while it is not ready in its <see cref="ClientOutcomes"/>, since no coordinator sees
/// those requests. Otherwise a fault that comes and goes would leave the ring healthy in between.
/// </summary>
internal sealed class FrontRefusals(NodeStatus status, Replication replication)
{
    /// <summary>It is no fault to wait for the other founders, or to be outside the ring.</summary>
    private bool HasFault => status.State == NodeState.NotReady && !Founding.IsUnderWay(status)
        && replication.Ring.Find(replication.Peers.Self.Member.Address) is not null;

    /// <inheritdoc cref="NodeStatus.WhyRefused"/>
    public string? WhyRefused(ClientRequest request)
    {
        var reason = status.WhyRefused(request);
        if (reason is not null && IsOrdinary(request) && HasFault)
            replication.Outcomes[OutcomeRules.ClassOf(request)].AddFailure(request.Key, reason);
        return reason;
    }

    private bool IsOrdinary(ClientRequest request)
    {
        var settings = replication.Settings;
        return request is not (RangeEntities or WatchRequest)
            && OutcomeRules.IsOrdinary(request, settings.ReplicasIn(replication.Ring), settings.Deadline);
    }
}
