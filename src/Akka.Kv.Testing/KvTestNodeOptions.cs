namespace Akka.Kv.Testing;

/// <summary>How a <see cref="KvTestNode"/> starts.</summary>
public sealed class KvTestNodeOptions
{
    /// <summary>Configuration keys with their values, as for <c>akka-kv run --set</c>.</summary>
    /// <remarks>Addresses, ports, the data folder and the log's format cannot be set.</remarks>
    public IDictionary<string, string> Settings { get; } = new Dictionary<string, string>();

    /// <summary>How long the process may take to become ready. One minute by default.</summary>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>The path of <c>KvNode.dll</c>. By default it is the one that comes with this package.</summary>
    public string NodeAssembly { get; set; } = PackagedNode.Find();
}
