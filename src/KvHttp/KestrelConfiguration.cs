using System.Net;
using System.Net.Sockets;
using KvHttp.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace KvHttp;

/// <summary>Maps <see cref="HttpSettings"/> to Kestrel's options.</summary>
internal sealed class KestrelConfiguration(
    HttpSettings settings, BoundPorts ports, OpenConnections connections, ConnectionLimit limit,
    Func<Exchange> newExchange)
{
    /// <summary>Unread or unsent bytes at which a connection pauses. By default it reads 1 MiB ahead.</summary>
    private const int BufferSize = 16 * 1024;

    public void Configure(SocketTransportOptions options)
    {
        options.CreateBoundListenSocket = endPoint => LimitUnsent(BoundTo(endPoint));
        options.MaxReadBufferSize = options.MaxWriteBufferSize = BufferSize;
        // Saves two thread changes per request. Sockets complete on the thread pool, so no route runs on their thread.
        options.UnsafePreferInlineScheduling = true;
    }

    public void Configure(KestrelServerOptions options)
    {
        options.AddServerHeader = false;
        foreach (var socket in ports.All)
            options.Listen(socket.LocalEndPoint!, endPoint => Configure(endPoint, ports.Https.Contains(socket)));

        var limits = options.Limits;
        limits.MaxRequestLineSize = settings.MaxRequestLineSize;
        limits.MaxRequestHeadersTotalSize = settings.MaxHeadersSize;
        // A header takes at least four bytes, so the size limit is always reached first.
        limits.MaxRequestHeaderCount = Math.Max(1, settings.MaxHeadersSize / 4);
        limits.RequestHeadersTimeout = settings.HeadersTimeout;
        limits.KeepAliveTimeout = settings.KeepAliveTimeout;
        limits.MinRequestBodyDataRate = MinDataRate();
        limits.MinResponseDataRate = MinDataRate();
        // The route enforces the value size limit itself, and answers with a problem document.
        limits.MaxRequestBodySize = null;
        if (limits.MaxRequestBufferSize < settings.MaxRequestLineSize)
            limits.MaxRequestBufferSize = settings.MaxRequestLineSize;
    }

    private void Configure(ListenOptions endPoint, bool isHttps)
    {
        endPoint.Protocols = HttpProtocols.Http1;
        endPoint.Use(limit.Release);
        endPoint.Use(connections.Count);
        // A connection counts during its handshake too. What follows must see the decrypted bytes.
        if (isHttps)
            new Tls(settings, settings.Secure!).AddTo(endPoint);
        endPoint.Use(HalfClose.Allow);
        endPoint.Use(Exchange.Each(newExchange));
    }

    /// <summary>
    /// Linux would buffer megabytes for each slow reader, at the container's expense. Unlike a smaller send buffer,
    /// TCP_NOTSENT_LOWAT leaves the window alone. Accepted sockets inherit it.
    /// </summary>
    private static Socket LimitUnsent(Socket listener)
    {
        const int NotSentLowWater = 25;
        try
        {
            if (OperatingSystem.IsLinux())
                listener.SetRawSocketOption((int)ProtocolType.Tcp, NotSentLowWater, BitConverter.GetBytes(BufferSize));
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ProtocolOption)
        {
            // A sandbox's network stack may lack the option; its own buffer sizes apply then.
        }

        return listener;
    }

    private Socket BoundTo(EndPoint endPoint) =>
        ports.All.FirstOrDefault(socket => endPoint.Equals(socket.LocalEndPoint))
        ?? throw new InvalidOperationException($"no socket was bound to {endPoint}");

    private MinDataRate? MinDataRate() => settings.MinDataRate == 0
        ? null
        : new MinDataRate(settings.MinDataRate, settings.MinDataRateGrace);
}
