using System.Diagnostics;

namespace Akka.Kv.Testing;

/// <summary>The command line of a test node.</summary>
internal static class NodeCommand
{
    private static readonly Dictionary<string, string> Defaults = new()
    {
        ["kv.cluster.enabled"] = "off",
        ["kv.storage.durability"] = "async",
        ["kv.storage.min-free-space"] = "0",
    };

    // The node binds port 0 itself and logs what it got, so nobody can take a port in between.
    private static readonly Dictionary<string, string> Fixed = new()
    {
        ["kv.node.host"] = "127.0.0.1",
        ["kv.node.remote-port"] = "0",
        ["kv.node.data"] = "data",
        ["kv.http.host"] = "127.0.0.1",
        ["kv.http.port"] = "0",
        ["kv.http.https-port"] = "0",
        ["kv.log.format"] = "text",
        ["petabridge.cmd.port"] = "0",
    };

    public static ProcessStartInfo For(KvTestNodeOptions options)
    {
        Check(options);
        return NodeLaunch.Command(options.NodeAssembly, Defaults.Concat(options.Settings).Concat(Fixed));
    }

    private static void Check(KvTestNodeOptions options)
    {
        if (options.Settings.Keys.FirstOrDefault(Fixed.ContainsKey) is { } key)
            throw new ArgumentException($"A test node chooses {key} itself. Remove it from Settings.", nameof(options));
        if (options.Settings.TryGetValue("kv.log.level", out var level) && level is not ("info" or "debug"))
        {
            throw new ArgumentException(
                $"With kv.log.level = {level}, the node would not log its URL. Use info or debug.", nameof(options));
        }

        if (!File.Exists(options.NodeAssembly))
        {
            throw new InvalidOperationException(
                $"The test node's program is missing: {options.NodeAssembly}. Reference Akka.Kv.Testing from the test "
                + "project without excluding its build assets, or set KvTestNodeOptions.NodeAssembly.");
        }
    }
}
