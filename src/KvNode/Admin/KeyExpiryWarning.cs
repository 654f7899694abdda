using KvMessages.Access;
using KvMessages.Admin;
using KvNode.Health;

namespace KvNode.Admin;

/// <summary>Warns of the reporting node's API keys that have expired or soon will. Only admins get names.</summary>
internal static class KeyExpiryWarning
{
    private const string Unnamed = "With the role admin, this warning gives the names";
    private const string Removal = "Remove expired API keys with 'akka-kv secure key remove'";
    private const string Replacement = "Add a replacement with 'akka-kv secure key add', and switch the clients to it";

    public static ClusterReport AddTo(
        ClusterReport cluster, IEnumerable<ApiKey> keys, DateTimeOffset now, TimeSpan ahead)
    {
        var due = keys.Where(key => key.Expires <= now + ahead).OrderBy(key => key.Expires).ToList();
        if (due.FindAll(key => key.Expires > now) is [var first, ..] soon)
        {
            var finding = soon.Count == 1 ? "an API key expires" : $"{soon.Count} API keys expire soon, the first";
            cluster = Add(cluster, $"{finding} on {DateOf(first)}", soon, Replacement);
        }

        if (due.FindAll(key => key.Expires <= now) is [.., var last] expired)
        {
            var finding = expired.Count == 1 ? "an API key expired" : $"{expired.Count} API keys expired, the last";
            cluster = Add(cluster, $"{finding} on {DateOf(last)}", expired, Removal);
        }

        return cluster;
    }

    private static ClusterReport Add(ClusterReport cluster, string finding, List<ApiKey> keys, string remedy)
    {
        var names = HealthReasons.Listed([.. keys.Select(key => key.Name)]);
        return cluster.WithWarning($"{finding}. {Unnamed}. {remedy}", $"{finding} ({names}). {remedy}");
    }

    private static string DateOf(ApiKey key) => ApiKey.TextOf(key.Expires!.Value);
}
