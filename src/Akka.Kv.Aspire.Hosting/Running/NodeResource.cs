namespace Akka.Kv.Aspire.Hosting;

/// <summary>One node. It keeps its port when it is restarted, since applications hold the connection string.</summary>
internal sealed class NodeResource(string ring, int index, int httpPort) : Resource($"{ring}-{index + 1}")
{
    /// <summary>Its place in the ring, from 0.</summary>
    public int Index { get; } = index;

    public int HttpPort => httpPort;

    public string Url => $"http://{NodeSettings.Loopback}:{HttpPort}";
}
