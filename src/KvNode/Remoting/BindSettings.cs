using System.Globalization;
using System.Net.Sockets;

namespace KvNode.Remoting;

/// <summary>Where a node listens for its peers. Null = at the host or port that it announces.</summary>
internal sealed record BindSettings(string? Host = null, int? Port = null)
{
    private const string HostKey = "kv.node.bind-host";

    public static BindSettings Read(SettingsReader reader) =>
        new(ReadHost(reader), ReadPort(reader, "kv.node.bind-port", "kv.node.remote-port"));

    public static int? ReadPort(SettingsReader reader, string key, string announcedKey)
    {
        var port = reader.NumberOr("auto", key, 1, ushort.MaxValue);
        if (port is not null && reader.Text(announcedKey) == "0")
            reader.Fault(key, $"{key} needs a fixed {announcedKey}, the port that the other nodes dial");
        return port;
    }

    /// <summary>The two ports as keys of <c>akka.remote.dot-netty.tcp</c>.</summary>
    public static string AkkaPorts(int announced, int? bound) => string.Create(
        CultureInfo.InvariantCulture, $"port = {bound ?? announced}, public-port = {(bound is null ? 0 : announced)}");

    private static string? ReadHost(SettingsReader reader)
    {
        var text = reader.Text(HostKey);
        if (text is "auto" or "")
            return null;
        if (text == "*")
            return Socket.OSSupportsIPv6 ? "[::]" : "0.0.0.0";
        var host = NodeAddress.HostIn(text);
        if (host is null)
            reader.Fault(HostKey, $"{HostKey} = {text}: must be a name or an address without a port, or * for all");
        return host;
    }
}
