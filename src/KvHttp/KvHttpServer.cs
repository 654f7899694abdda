using System.Net;
using System.Net.Sockets;
using KvHttp.Connections;
using KvHttp.Logging;
using KvHttp.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;

namespace KvHttp;

/// <summary>The HTTP listener: ASP.NET Core with our routes, and no middleware.</summary>
public sealed class KvHttpServer : IAsyncDisposable
{
    private readonly WebApplication _application;
    private readonly IReadOnlyList<Socket> _sockets;
    private readonly OpenConnections _connections;
    private readonly HttpSettings _settings;
    private readonly ILogger _log;
    private readonly CancellationTokenSource _stopping = new();
    private int _stopped;

    private KvHttpServer(
        WebApplication application, IReadOnlyList<Socket> sockets, OpenConnections connections, HttpSettings settings,
        ILogger log)
    {
        (_application, _sockets, _connections, _settings, _log) = (application, sockets, connections, settings, log);
        Urls = [.. sockets.Select(socket => $"http://{socket.LocalEndPoint}")];
        Port = ((IPEndPoint)sockets[0].LocalEndPoint!).Port;
    }

    /// <summary>One for each address, with the port that is really used.</summary>
    public IReadOnlyList<string> Urls { get; }

    public int Port { get; }

    /// <summary>The paths of all routes.</summary>
    internal IEnumerable<string> Paths => ((IEndpointRouteBuilder)_application).DataSources
        .SelectMany(source => source.Endpoints).OfType<RouteEndpoint>().Select(route => route.RoutePattern.RawText!);

    /// <summary>Binds and serves; when the task is done, connections are accepted.</summary>
    /// <exception cref="IOException">The address cannot be bound; the message names it.</exception>
    public static async Task<KvHttpServer> StartAsync(
        HttpSettings settings, NodeParts node, ILoggerFactory loggers)
    {
        var log = loggers.CreateLogger<KvHttpServer>();
        var sockets = BindSockets(settings, log);
        var connections = new OpenConnections();
        var application = ListenerHost.Build(settings, sockets, connections, node, loggers);
        var server = new KvHttpServer(application, sockets, connections, settings, log);
        new Routes(application, settings, log).Map(node, server._stopping.Token);
        try
        {
            await application.StartAsync();
        }
        catch
        {
            await application.DisposeAsync();
            sockets.ForEach(socket => socket.Dispose());
            throw;
        }

        HttpLog.Listening(log, string.Join(", ", server.Urls));
        return server;
    }

    /// <summary>
    /// Releases the port at once. Answers requests that still arrive on open connections, then closes these and the
    /// idle connections. Requests in flight get <paramref name="timeout"/> to finish before they are aborted. Watches
    /// end at once. A second call does nothing.
    /// </summary>
    public async Task StopAsync(TimeSpan timeout)
    {
        if (Interlocked.Exchange(ref _stopped, 1) == 1)
            return;
        using var deadline = new CancellationTokenSource(timeout, _settings.TimeProvider);
        // Stopping Kestrel would release the port too, but would close idle connections at once.
        foreach (var socket in _sockets)
            socket.Dispose();
        await EndConnectionsAsync(timeout < _settings.IdleStopTimeout ? timeout : _settings.IdleStopTimeout);
        await _application.StopAsync(deadline.Token);
        await _application.DisposeAsync();
        if (deadline.IsCancellationRequested)
            HttpLog.StoppedInFlight(_log, string.Join(", ", Urls), timeout);
        else
            HttpLog.Stopped(_log, string.Join(", ", Urls));
    }

    private async Task EndConnectionsAsync(TimeSpan patience)
    {
        try
        {
            var gone = _connections.EndAsync();
            await _stopping.CancelAsync();
            await gone.WaitAsync(patience, _settings.TimeProvider);
        }
        catch (TimeoutException)
        {
            // The remaining connections are idle or serve a long request.
        }
    }

    public async ValueTask DisposeAsync() => await StopAsync(TimeSpan.Zero);

    private static List<Socket> BindSockets(HttpSettings settings, ILogger log)
    {
        try
        {
            return ListenSockets.Bind(settings.Host, settings.Port, log);
        }
        catch (SocketException error)
        {
            throw new IOException($"cannot listen for HTTP on {settings.Host}:{settings.Port}: {error.Message}", error);
        }
    }
}
