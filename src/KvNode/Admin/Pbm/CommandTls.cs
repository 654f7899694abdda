using KvMessages.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin.Pbm;

/// <summary>Tells TLS from plain HTTP on the command port, so that a client of the wrong kind gets an answer.</summary>
internal static class CommandTls
{
    /// <summary>The first byte of a TLS connection (RFC 8446, 5.1). No HTTP method begins with it.</summary>
    private const byte HandshakeRecord = 22;

    private static readonly byte[] NoTls = "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n"u8.ToArray();

    /// <summary>Kestrel's TLS needs internal services, which only a host builder can register.</summary>
    public static ServiceProvider CreateServices(ILoggerFactory loggers)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        return builder.Services.AddSingleton(loggers).BuildServiceProvider();
    }

    /// <summary>Plain connections skip the handshake. <see cref="CommandAccess"/> judges their requests.</summary>
    public static void Offer(ListenOptions listener, IServerAccess access)
    {
        ConnectionDelegate? http = null;
        listener.Use(tls => async connection => await (await IsTlsAsync(connection) ? tls : http!)(connection));
        listener.UseHttps(new TlsHandshakeCallbackOptions
        {
            OnConnection = _ => ValueTask.FromResult(ServerTls.OptionsOf(access)),
        });
        listener.Use(next => http = next);
    }

    /// <summary>Fails a handshake at once, where the HTTP parser might wait for the end of a line.</summary>
    public static void Refuse(ListenOptions listener) => listener.Use(http => async connection =>
    {
        if (await IsTlsAsync(connection))
            await connection.Transport.Output.WriteAsync(NoTls);
        else
            await http(connection);
    });

    /// <summary>Does not wait, since <see cref="Clients"/> has waited for the first bytes.</summary>
    private static async Task<bool> IsTlsAsync(ConnectionContext connection)
    {
        var read = await connection.Transport.Input.ReadAsync();
        var isTls = read.Buffer.FirstSpan is [HandshakeRecord, ..];
        connection.Transport.Input.AdvanceTo(read.Buffer.Start);
        return isTls;
    }
}
