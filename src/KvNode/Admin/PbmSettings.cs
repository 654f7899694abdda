namespace KvNode.Settings;

/// <summary>The settings of the <c>pbm</c> command server: the section <c>petabridge.cmd</c>.</summary>
/// <param name="Port">0 = a free one.</param>
public sealed record PbmSettings(bool Enabled, int Port)
{
    /// <summary>A name or an address.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>Host names that clients may use besides the node's addresses.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    public bool LogPalettes { get; init; }

    public int MaxClients { get; init; } = 32;

    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(10);

    public int MaxCommandSize { get; init; } = 64 * 1024;

    public int MaxUnsentSize { get; init; } = 16 * 1024 * 1024;

    internal static PbmSettings Read(SettingsReader reader) => new(
        reader.Switch("kv.pbm.enabled"), reader.Number("petabridge.cmd.port", 0, ushort.MaxValue))
    {
        Host = reader.Text("petabridge.cmd.host"),
        Names =
        [
            reader.Text("petabridge.cmd.host"), reader.Text("kv.node.host"), Environment.MachineName,
            .. reader.List("petabridge.cmd.allowed-hosts"),
        ],
        LogPalettes = reader.Switch("petabridge.cmd.log-palettes-on-startup"),
        MaxClients = reader.Number("petabridge.cmd.max-clients", 1, int.MaxValue),
        IdleTimeout = reader.Duration("petabridge.cmd.idle-timeout", TimeSpan.FromMilliseconds(1)),
        MaxCommandSize = reader.Size("petabridge.cmd.max-command-size", 2, int.MaxValue),
        MaxUnsentSize = reader.Size("petabridge.cmd.max-unsent-size", 1, int.MaxValue),
    };
}
