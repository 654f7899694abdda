using KvMessages.Admin;
using KvNode.Health;

namespace KvNode.Admin;

/// <summary>Says that nodes have no room for another watch. That is no fault, so the verdict stays as it is.</summary>
internal static class WatchLimitWarning
{
    private const string Remedy =
        "Check that client for a leak, or raise kv.watch.max-open: see 'Watches or views are refused' in "
        + "docs/operate/troubleshoot.md";

    public static ClusterReport AddTo(ClusterReport cluster)
    {
        var full = cluster.Members.Where(member => member.Report?.FullWatches is not null).ToList();
        if (full.MaxBy(member => member.Report!.FullWatches!.Held) is not { Report.FullWatches: { } largest } node)
            return cluster;
        string[] nodes = [.. full.Select(member => member.Address)];
        var finding = $"the limit of open watches is reached on {HealthReasons.Listed(nodes)}";
        var (limit, client, held) = largest;
        return cluster.WithWarning(
            Saying("With the role admin, this warning names the largest client"),
            Saying($"The largest client is \"{client}\", with {held} of the {limit} on {node.Address}"));

        string Saying(string onClient) => $"{finding}. {onClient}. {Remedy}";
    }
}
