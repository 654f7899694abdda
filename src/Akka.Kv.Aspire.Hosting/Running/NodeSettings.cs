namespace Akka.Kv.Aspire.Hosting;

/// <summary>The configuration of a node: defaults for development, then the user's keys, then the fixed ones.</summary>
internal static class NodeSettings
{
    public const string Loopback = "127.0.0.1";

    public static bool IsFixed(string key) => Fixed(httpPort: 0, memberPort: 0, members: []).ContainsKey(key);

    /// <param name="members">The ports at which the nodes reach each other.</param>
    /// <param name="collector">The URL of an OTLP/HTTP endpoint, if there is one.</param>
    public static Dictionary<string, string> Of(
        AkkaKvResource ring, NodeResource node, int[] members, string? collector)
    {
        var settings = new Dictionary<string, string>();
        if (members.Length == 1)
            settings["kv.cluster.enabled"] = "off";
        if (ring.DataFolder is null)
        {
            settings["kv.storage.durability"] = "async";
            settings["kv.storage.min-free-space"] = "0";
        }

        if (collector is not null)
        {
            settings["kv.telemetry.otlp-endpoint"] = $"\"{collector}\"";
            settings["kv.telemetry.trace-share"] = "1";
        }

        foreach (var (key, value) in ring.Settings.Concat(Fixed(node.HttpPort, members[node.Index], members)))
            settings[key] = value;
        return settings;
    }

    private static Dictionary<string, string> Fixed(int httpPort, int memberPort, int[] members) => new()
    {
        ["kv.node.host"] = Loopback,
        ["kv.node.bind-host"] = Loopback,
        ["kv.node.remote-port"] = $"{memberPort}",
        ["kv.node.data"] = "data",
        ["kv.ring.nodes"] = $"\"{string.Join(',', members.Select(port => $"{Loopback}:{port}"))}\"",
        ["kv.http.host"] = Loopback,
        ["kv.http.port"] = $"{httpPort}",
        ["kv.http.https-port"] = "0",
        ["kv.log.format"] = "text",
        ["petabridge.cmd.host"] = Loopback,
        ["petabridge.cmd.port"] = "0",
    };
}
