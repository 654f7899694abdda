using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Akka.Configuration;
using KvPlatform;

namespace KvNode.Remoting.Sockets;

/// <summary>The keys of <c>akka.remote.dot-netty.tcp</c> that <see cref="SocketTransport"/> uses.</summary>
internal sealed class SocketSettings(Config config)
{
    private readonly string _host = config.GetString("hostname", "");
    private readonly int _port = config.GetInt("port", 0);

    /// <summary>The listen address, for error messages.</summary>
    public string Name => string.Create(CultureInfo.InvariantCulture, $"{_host}:{_port}");

    public int MaxFrame { get; } = (int)(config.GetByteSize("maximum-frame-size", null) ?? 128_000);

    public int Backlog { get; } = config.GetInt("backlog", 4096);

    public int MaxPendingHandshakes { get; } = config.GetInt("max-pending-handshakes") is > 0 and var max
        ? max
        : throw new ConfigurationException("akka.remote.dot-netty.tcp.max-pending-handshakes must be at least 1");

    /// <summary>From the first packet to the end of the handshake.</summary>
    public TimeSpan ConnectionTimeout { get; } = config.GetTimeSpan("connection-timeout", TimeSpan.FromSeconds(15));

    /// <summary>How long sent data may stay unacknowledged. A dial takes at least two round trips, this one.</summary>
    public TimeSpan AcknowledgeTimeout => ConnectionTimeout / 2;

    /// <summary>Where to listen.</summary>
    /// <exception cref="SocketException">The name is not known.</exception>
    public async Task<IPEndPoint> EndpointAsync()
    {
        if (_host.Length == 0)
            return new IPEndPoint(IPAddress.Any, _port);
        // The resolver refuses 0.0.0.0 and [::].
        if (IPAddress.TryParse(_host, out var literal))
            return new IPEndPoint(literal, _port);
        var addresses = await Dns.GetHostAddressesAsync(_host);
        var wanted = config.GetBoolean("dns-use-ipv6", false)
            ? AddressFamily.InterNetworkV6
            : AddressFamily.InterNetwork;
        return new IPEndPoint(Array.Find(addresses, address => address.AddressFamily == wanted) ?? addresses[0], _port);
    }

    /// <summary>The public address of this actor system.</summary>
    /// <param name="port">The port that was bound.</param>
    public Address AddressOf(string protocol, string system, int port)
    {
        var host = config.GetString("public-hostname", "");
        var publicPort = config.GetInt("public-port", 0);
        if (host.Length == 0)
            host = _host;
        // Akka.NET addresses are URLs, so an IPv6 address needs brackets.
        if (IPAddress.TryParse(host, out var ip) && ip.AddressFamily == AddressFamily.InterNetworkV6)
            host = $"[{ip}]";
        return new Address(protocol, system, host, publicPort > 0 ? publicPort : port);
    }

    /// <summary>
    /// TCP doubles its pause with each retransmission, so a connection can stay silent after a cut for as long as the
    /// cut lasted. This ends it when data stays unacknowledged: a dial notices the healing sooner.
    /// </summary>
    public void LimitRetransmission(Socket socket) => TcpOptions.LimitUnacknowledged(socket, AcknowledgeTimeout);
}
