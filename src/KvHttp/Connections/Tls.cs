using System.IO.Pipelines;
using System.Net;
using System.Net.Security;
using KvMessages.Access;
using KvPlatform.Loops;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace KvHttp.Connections;

/// <summary>Wraps an endpoint's connections in TLS, with the certificate that is current at each handshake.</summary>
internal sealed class Tls(HttpSettings settings, SecureSettings secure)
{
    /// <summary>
    /// Each buffer is encrypted and sent alone, so it has the size of a full TLS record. Kestrel's 4 KiB would double
    /// the CPU time of a large answer. A buffer is held only until it is flushed.
    /// </summary>
    private static readonly StreamPipeWriterOptions Output = new(minimumBufferSize: 16 * 1024, leaveOpen: true);

    public void AddTo(ListenOptions endPoint)
    {
        endPoint.Use(BeforeHandshake);
        endPoint.UseHttps(new TlsHandshakeCallbackOptions
        {
            HandshakeTimeout = settings.HeadersTimeout,
            OnConnection = client => ValueTask.FromResult(OptionsFor(client)),
        });
        endPoint.Use(AfterHandshake);
    }

    private SslServerAuthenticationOptions OptionsFor(TlsHandshakeCallbackContext client)
    {
        Loop.MustNotBlock("a TLS handshake");
        var options = ServerTls.OptionsOf(secure.Access);
        if (secure.CertificateFor(DialledBy(client)) is { } certificate)
            options.ServerCertificateContext = certificate;
        return options;
    }

    /// <summary>A client that dials an address sends no server name (RFC 6066, 3).</summary>
    private static string DialledBy(TlsHandshakeCallbackContext client)
    {
        if (client.ClientHelloInfo.ServerName is { Length: > 0 } name)
            return name;
        var address = ((IPEndPoint)client.Connection.LocalEndPoint!).Address;
        return $"{(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address)}";
    }

    /// <summary>Kestrel's handshake ignores a request to close, so a silent client would delay a stop.</summary>
    private static ConnectionDelegate BeforeHandshake(ConnectionDelegate next) => async connection =>
    {
        var lifetime = connection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>();
        await using var abort = lifetime.ConnectionClosedRequested.Register(connection.Abort);
        connection.Features.Set(new Handshake(abort));
        await next(connection);
    };

    private ConnectionDelegate AfterHandshake(ConnectionDelegate next) => async connection =>
    {
        await connection.Features.GetRequiredFeature<Handshake>().AbortOnClose.DisposeAsync();
        var tls = connection.Features.GetRequiredFeature<ISslStreamFeature>().SslStream;
        connection.Transport = new DuplexPipe(connection.Transport.Input, PipeWriter.Create(tls, Output));
        await next(connection);
        await NotifyCloseAsync(connection, tls);
    };

    /// <summary>
    /// Kestrel sends no close_notify, without which a body that ends with the connection counts as cut off (RFC 9112,
    /// 9.8). An aborted connection has lost its socket by now, so its client gets none.
    /// </summary>
    private async Task NotifyCloseAsync(ConnectionContext connection, SslStream tls)
    {
        using var timeout = new CancellationTokenSource(settings.MinDataRateGrace, settings.TimeProvider);
        await using var abort = timeout.Token.Register(connection.Abort);
        try
        {
            await connection.Transport.Output.CompleteAsync();
            await tls.ShutdownAsync();
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            // The client has gone, or has broken the TLS session.
        }
    }

    private sealed record Handshake(CancellationTokenRegistration AbortOnClose);
}
