using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using KvNode.Files;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace KvNode.Admin.Pbm;

/// <summary>Serves <c>pbm</c> commands over HTTP or HTTPS, on a separate port.</summary>
internal sealed class CommandServer : IAsyncDisposable
{
    /// <summary>Time allowed for the final replies to cancelled commands.</summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Kestrel looks for slow clients once a second.</summary>
    private static readonly TimeSpan MinGrace = TimeSpan.FromMilliseconds(1001);

    /// <summary>The longest TCP keep-alive time that Linux accepts.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(short.MaxValue);

    private readonly CancellationTokenSource _stopping = new();
    private readonly KestrelServer _server;
    private readonly ServiceProvider? _services;
    private readonly TimeProvider _time;

    private CommandServer(KestrelServer server, ServiceProvider? services, TimeProvider time)
    {
        _server = server;
        _services = services;
        _time = time;
    }

    /// <summary>As <c>http://host:port</c>.</summary>
    public IEnumerable<string> Urls => _server.Features.Get<IServerAddressesFeature>()!.Addresses;

    /// <param name="access">Null without <c>--secure</c>.</param>
    /// <returns>Null when it cannot listen: the log says why, and the node serves without commands.</returns>
    public static async Task<CommandServer?> StartAsync(
        PbmSettings settings, IReadOnlyCollection<Command> palettes, CommandAccess? access, ILoggerFactory loggers,
        TimeProvider time)
    {
        var log = loggers.CreateLogger<CommandServer>();
        var tree = new CommandTree(palettes);
        var audit = new CommandAudit(access?.Server, loggers, time);
        var services = access is null ? null : CommandTls.CreateServices(loggers);
        CommandServer? server = null;
        try
        {
            server = new CommandServer(await KestrelOf(settings, access, services, loggers, time), services, time);
            await server._server.StartAsync(
                new CommandApplication(
                    tree, new RequestGuard(settings.Names), access, audit, log, server._stopping.Token),
                CancellationToken.None);
        }
        catch (Exception cause) when (cause is IOException or SocketException)
        {
            CommandLog.NotListening(log, settings.Host, settings.Port, cause.Message);
            server?._server.Dispose();
            services?.Dispose();
            return null;
        }

        CommandLog.Listening(log, string.Join(", ", server.Urls));
        if (settings.LogPalettes)
        {
            foreach (var palette in tree.Palettes)
                CommandLog.Palette(log, palette.Name, string.Join(", ", palette.Subcommands.Select(one => one.Name)));
        }

        return server;
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        using var deadline = new CancellationTokenSource(StopTimeout, _time);
        await _server.StopAsync(deadline.Token);
        _server.Dispose();
        _services?.Dispose();
    }

    private static async Task<KestrelServer> KestrelOf(
        PbmSettings settings, CommandAccess? access, IServiceProvider? services, ILoggerFactory loggers,
        TimeProvider time)
    {
        var address = IPAddress.TryParse(settings.Host, out var literal)
            ? literal
            : (await Dns.GetHostAddressesAsync(settings.Host)).MinBy(one => one.AddressFamily)!;
        var options = new KestrelServerOptions { AddServerHeader = false, ApplicationServices = services! };
        var clients = new Clients(settings.MaxClients, DescriptorBudget.OfProcess.Commands, time);
        options.Listen(address, settings.Port, listener =>
        {
            listener.Protocols = HttpProtocols.Http1;
            listener.Use(clients.Watch);
            if (access is null)
                CommandTls.Refuse(listener);
            else
                CommandTls.Offer(listener, access.Server);
        });
        var limits = options.Limits;
        limits.KeepAliveTimeout = settings.IdleTimeout;
        limits.MaxRequestBodySize = settings.MaxCommandSize;
        limits.MaxResponseBufferSize = settings.MaxUnsentSize;
        var grace = settings.IdleTimeout > MinGrace ? settings.IdleTimeout : MinGrace;
        limits.MinResponseDataRate = new MinDataRate(limits.MinResponseDataRate!.BytesPerSecond, grace);
        var sockets = new SocketTransportOptions { CreateBoundListenSocket = end => Listen(end, grace) };
        var transport = new CommandTransport(new SocketTransportFactory(Options.Create(sockets), loggers), clients);
        return new KestrelServer(Options.Create(options), transport, loggers);
    }

    /// <summary>Enables TCP keep-alive, so that an endless command stops when its client silently vanishes.</summary>
    private static Socket Listen(EndPoint end, TimeSpan silence)
    {
        var socket = SocketTransportOptions.CreateDefaultBoundListenSocket(end);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        var seconds = (int)(silence < MaxSilence ? silence : MaxSilence).TotalSeconds;
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, seconds);
        return socket;
    }
}
