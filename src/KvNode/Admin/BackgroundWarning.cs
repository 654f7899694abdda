using KvMessages.Admin;
using KvNode.Health;
using KvNode.Peers.Breaker;

namespace KvNode.Admin;

/// <summary>Says what the nodes' <see cref="BackgroundResults"/> have found. The verdict stays as it is.</summary>
internal static class BackgroundWarning
{
    private const string Remedy = "See 'Requests keep failing' in docs/operate/troubleshoot.md";

    /// <summary>Adds one warning for each kind of work, which quotes the oldest finding.</summary>
    public static ClusterReport AddTo(ClusterReport cluster) =>
        Enum.GetValues<BackgroundWork>().Aggregate(cluster, Add);

    private static ClusterReport Add(ClusterReport cluster, BackgroundWork work)
    {
        var code = BackgroundResults.CodeOf(work);
        var found = (
            from member in cluster.Members
            from observed in member.Report?.Observed ?? []
            where observed.Code == code
            orderby observed.AgeMs descending
            select (Observer: member.Address, Fault: observed)).ToList();
        if (found is not [var (observer, fault), ..])
            return cluster;
        var nodes = HealthReasons.Listed([.. found.Select(one => one.Fault.Node).Distinct()]);
        return cluster.WithWarning(Saying(fault.Detail), fault.Failure is null ? null : Saying(fault.FullDetail));

        string Saying(string? detail) =>
            $"{BackgroundCounter.NameOf(work)} keep failing at {nodes} (seen from {observer}, {detail}). {Remedy}";
    }
}
