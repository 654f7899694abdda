using KvMessages.Admin;
using KvMessages.Sampling;
using KvNode.Health;
using KvPlatform.Text;

namespace KvNode.Admin;

/// <summary>Says that the ring is overloaded. That is no fault, so the verdict stays as it is.</summary>
internal static class OverloadWarning
{
    private const string Remedy =
        "Reduce the load or add capacity: see 'The ring is overloaded' in docs/operate/troubleshoot.md";

    public static ClusterReport AddTo(ClusterReport cluster)
    {
        var overloaded = cluster.Members.Where(member => member.Report?.Overload is not null).ToList();
        if (overloaded.Count == 0)
            return cluster;
        string[] nodes = [.. overloaded.Select(member => member.Address)];
        var refused = RefusedWork.Sum(overloaded.ConvertAll(member => member.Report!.Overload!));
        var finding = $"the ring is overloaded: {HealthReasons.Listed(nodes)} refused {refused.Requests} requests "
            + $"in the last {RecentRefusals.Seconds} s";
        var forAdmins = refused.LargestClient is var (name, cost)
            ? Saying($"The largest client is \"{name}\", with {Display.Share(cost, refused.Cost)} of that work")
            : null;
        return (cluster with { Overloaded = nodes })
            .WithWarning(Saying("With the role admin, this warning names the largest client"), forAdmins);

        string Saying(string onClient) => $"{finding}. {onClient}. {Remedy}";
    }
}
