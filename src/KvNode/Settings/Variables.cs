using KvNode.Settings.Hocon;
using KvPlatform.Text;

namespace KvNode.Settings;

/// <summary>The environment variables that a node reads, and the keys that they set.</summary>
internal static class Variables
{
    /// <summary>The key of the data folder.</summary>
    public const string DataKey = "kv.node.data";

    public static IReadOnlyDictionary<string, string> Keys { get; } = new Dictionary<string, string>
    {
        ["KV_HOST"] = "kv.node.host",
        ["KV_REMOTE_PORT"] = "kv.node.remote-port",
        ["KV_BIND_HOST"] = "kv.node.bind-host",
        ["KV_BIND_PORT"] = "kv.node.bind-port",
        ["KV_CLUSTER_PORT"] = "kv.cluster.port",
        ["KV_CLUSTER_BIND_PORT"] = "kv.cluster.bind-port",
        ["KV_DATA"] = DataKey,
        ["KV_ZONE"] = "kv.node.zone",
        ["KV_LOOPS"] = "kv.node.loops",
        ["KV_PEERS"] = "kv.ring.nodes",
        ["KV_JOIN"] = "kv.ring.join",
        ["KV_FOUND_TOGETHER"] = "kv.ring.found-together",
        ["KV_ALLOW_SPLIT_TRANSACTIONS"] = "kv.ring.allow-split-transactions",
        ["KV_HTTP_HOST"] = "kv.http.host",
        ["KV_HTTP_PORT"] = "kv.http.port",
        ["KV_HTTPS_PORT"] = "kv.http.https-port",
        ["KV_DEFAULT_FROM"] = "kv.replication.default-from",
        ["KV_ALLOWED_ORIGINS"] = "kv.http.allowed-origins",
        ["KV_DURABILITY"] = "kv.storage.durability",
        ["KV_JOURNAL"] = "kv.storage.journal",
        ["KV_SIZING"] = "kv.storage.sizing",
        ["KV_POSTGRES"] = "kv.storage.postgres.connection-string",
        ["KV_POSTGRES_SCHEMA"] = "kv.storage.postgres.schema",
        ["KV_LOG_LEVEL"] = "kv.log.level",
        ["KV_LOG_FORMAT"] = "kv.log.format",
        ["KV_SECURE"] = "kv.access.folder",
        ["KV_INSECURE"] = "kv.access.insecure",
        ["KV_ACCESS_FILE"] = "kv.access.keys-file",
        ["KV_PBM_HOST"] = "petabridge.cmd.host",
        ["KV_PBM_PORT"] = "petabridge.cmd.port",
    };

    /// <summary>One assignment for each variable that is set.</summary>
    public static IEnumerable<HoconText> Texts(Func<string, string?> variable)
    {
        foreach (var (name, key) in Keys)
        {
            if (variable(name) is not { } value)
                continue;
            var text = key == DataKey ? TypedText.Folder(value) : TypedText.Meant(value);
            yield return new HoconText(new ConfigSource(name, $"{key} = {ConfigLayers.Quote(text)}"));
        }
    }
}
