using System.Net;
using System.Net.Sockets;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;
using Google.Protobuf;
using KvNode.Lifecycle;
using KvNode.Remoting.Tls;
using KvNode.Runtime;
using KvPlatform.Loops;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// An Akka.Remote transport over .NET sockets, with the same frames and configuration keys as the DotNetty transport.
/// It avoids DotNetty's thread switch for every message sent or received, and hands remoting only connections whose
/// <see cref="Handshake"/> is between the right nodes.
/// </summary>
internal sealed class SocketTransport : Transport, IDisposable
{
    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PauseAfterError = TimeSpan.FromMilliseconds(200);

    private readonly SocketSettings _settings;
    private readonly PeerTls? _tls;
    private readonly ILoggingAdapter _log;
    private readonly NameResolver _names;
    private readonly Dialer _dialer;
    private readonly AddressRotation _rotation = new();
    private readonly PendingHandshakes _pending;
    private readonly ConnectionSet _open = new();
    private readonly CancellationTokenSource _ending = new();
    private ICancelable? _reviews;
    private Socket? _listener;
    private Address? _local;

    /// <param name="config">The section <c>akka.remote.dot-netty.tcp</c>.</param>
    public SocketTransport(ActorSystem system, Config config)
        : this(system, config, Dns.GetHostAddresses, PeerTls.Of(system))
    {
    }

    internal SocketTransport(ActorSystem system, Config config, Func<string, IPAddress[]> lookUp, PeerTls? tls)
    {
        if (tls is null && config.GetBoolean("enable-ssl"))
            throw new ConfigurationException($"{TlsKeys.Path} must name a file for this transport");
        System = system;
        Config = config;
        _tls = tls;
        _log = Akka.Event.Logging.GetLogger(system, typeof(SocketTransport));
        _settings = new SocketSettings(config);
        _names = new NameResolver(lookUp, _log);
        _dialer = new Dialer(_tls, _log);
        _pending = new PendingHandshakes(_settings.MaxPendingHandshakes);
        SchemeIdentifier = SchemeOf(_tls);
        MaximumPayloadBytes = _settings.MaxFrame;
    }

    /// <summary>The value for the key <c>transport-class</c>.</summary>
    public static string ClassName { get; } =
        $"{typeof(SocketTransport).FullName}, {typeof(SocketTransport).Assembly.GetName().Name}";

    public static string SchemeOf(PeerTls? tls) => tls is null ? "tcp" : "ssl.tcp";

    public override bool IsResponsibleFor(Address remote) => true;

    /// <exception cref="IOException">The address is in use, or does not belong to this machine.</exception>
    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        try
        {
            var endpoint = await _settings.EndpointAsync();
            _listener = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (endpoint.Address.Equals(IPAddress.IPv6Any))
                _listener.DualMode = true;
            _listener.Bind(endpoint);
            _listener.Listen(_settings.Backlog);
        }
        catch (SocketException e)
        {
            _listener?.Dispose();
            var advice = e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied
                ? ""
                : ". If that is not an address of this machine, listen on another with --bind-host";
            throw new IOException($"cannot listen for peers on {_settings.Name}: {e.Message}{advice}", e);
        }

        _local = _settings.AddressOf(SchemeIdentifier, System.Name, ((IPEndPoint)_listener.LocalEndPoint!).Port);
        var incoming = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        AcceptAsync(_listener, incoming.Task).EndNodeOnFailure(System, "peer-listener");
        var timers = System.Scheduler.Advanced;
        if (_tls is not null)
            _reviews = timers.ScheduleRepeatedlyCancelable(TimeSpan.Zero, ReviewInterval, ReviewTrust);
        return (_local, incoming);
    }

    /// <exception cref="InvalidAssociationException">The connection or the handshake failed.</exception>
    public override Task<AssociationHandle> Associate(Address remoteAddress) =>
        AssociateAsync(remoteAddress, remoteAddress.Port!.Value);

    /// <param name="port">The port to dial.</param>
    public async Task<AssociationHandle> AssociateAsync(Address remoteAddress, int port)
    {
        // A dial may get as far as its TLS handshake without ever waiting.
        await Loop.Leave();
        var host = remoteAddress.Host!;
        var peer = Handshake.NameOf(remoteAddress);
        using var timeout = new CancellationTokenSource(_settings.ConnectionTimeout);
        Socket? socket = null;
        try
        {
            var due = _rotation.Next(peer, await _names.ResolveAsync(host, timeout.Token));
            var (address, stream, tls) = await _dialer.DialAsync(host, due, port, timeout.Token);
            socket = stream.Socket;
            _rotation.Take(peer, address);
            return Begin(stream, tls, remoteAddress, greeting: null, answer => Verify(peer, address, answer));
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            socket?.Dispose();
            _rotation.Reset(peer);
            var reason = e is OperationCanceledException
                ? $"no connection within {_settings.ConnectionTimeout.TotalMilliseconds} ms"
                : e.Message;
            throw new InvalidAssociationException($"{remoteAddress}: {reason}", e);
        }
    }

    public override async Task<bool> Shutdown()
    {
        await _ending.CancelAsync();
        var open = _open.ToArray();
        foreach (var connection in open)
            connection.Close();
        await Task.WhenAll(open.Select(connection => connection.Ended));
        Dispose();
        return true;
    }

    public void Dispose()
    {
        _listener?.Dispose();
        _reviews?.Cancel();
        _ending.Dispose();
    }

    /// <summary>
    /// Remoting would record another node's UID under the peer's name, and quarantine that UID when the real peer
    /// calls. The quarantine would reach the other node and end it.
    /// </summary>
    private bool Verify(string peer, IPAddress address, Handshake? answer)
    {
        if (answer?.Sender == peer)
            _rotation.Confirm(peer, address);
        else if (answer is not null)
            _log.Warning(RemotingEvents.WrongNode, peer, address, answer.Sender);
        return answer?.Sender == peer;
    }

    private async Task AcceptAsync(Socket listener, Task<IAssociationEventListener> listening)
    {
        var events = await listening;
        while (!_ending.IsCancellationRequested)
        {
            try
            {
                WelcomeAsync(await listener.AcceptAsync(_ending.Token), events).LogFailure(_log);
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
            catch (SocketException e)
            {
                // Usually the process has too many open files; wait for some to close.
                _log.Error(RemotingEvents.ConnectionNotTaken, e.Message);
                var pause = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                System.Scheduler.Advanced.ScheduleOnce(PauseAfterError, pause.SetResult);
                await pause.Task;
            }
        }
    }

    private async Task WelcomeAsync(Socket socket, IAssociationEventListener events)
    {
        LoopStream? stream = null;
        IPEndPoint? from = null;
        try
        {
            from = (IPEndPoint)socket.RemoteEndPoint!;
            // A peer speaks for many clients, so it gets more of each turn than one of them.
            stream = new(socket, NodeLoops.Of(System).ForSocket()) { BytesInTurn = SocketConnection.MostOnLoop };
            if (_pending.Add(stream) is { } oldest)
            {
                await oldest.DisposeAsync();
                _log.Warning(RemotingEvents.TooManyPending, _settings.MaxPendingHandshakes, _settings.Name);
            }

            if (await AdmitAsync(stream, from) is { } connection)
            {
                events.Notify(new InboundAssociation(connection));
                return;
            }
        }
        catch (TlsMismatchException e)
        {
            _log.Error(RemotingEvents.TlsMismatch, from?.Address, e.Message);
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            // Not logged: the caller may not be a node, and PeerTls has already logged a failed handshake.
        }

        if (stream is null)
        {
            socket.Dispose();
            return;
        }

        _pending.Remove(stream);
        await stream.DisposeAsync();
    }

    /// <returns>Null when the caller is not a node, or has dialled another one.</returns>
    private async Task<SocketConnection?> AdmitAsync(LoopStream inner, IPEndPoint from)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(_ending.Token);
        timeout.CancelAfter(_settings.ConnectionTimeout);
        inner.Socket.NoDelay = true;
        var tls = _tls is null ? null : await _tls.AcceptAsync(inner, from.Address.ToString(), _log, timeout.Token);
        var stream = tls?.Stream ?? inner;
        var greeting = await Handshake.ReadAsync(stream, timeout.Token);
        if (Handshake.Parse(greeting) is not { } caller)
            return null;
        if (caller.Target.Length > 0 && caller.Target != Handshake.NameOf(_local!))
        {
            // Remoting must not see this connection, or it would drop the caller's working one for it.
            await Handshake.WriteAsync(stream, Handshake.From(_local!), timeout.Token);
            return null;
        }

        if (tls is not null)
            await tls.IdentifyAsync(caller.Host, timeout.Token);
        var remote = new Address(SchemeIdentifier, System.Name, from.Address.ToString(), from.Port);
        return _pending.Remove(inner) ? Begin(inner, tls, remote, greeting, verify: null) : null;
    }

    private SocketConnection Begin(
        NetworkStream stream, TlsConnection? tls, Address remote, ByteString? greeting, Func<Handshake?, bool>? verify)
    {
        stream.Socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        _settings.LimitRetransmission(stream.Socket);
        var connection = new SocketConnection(stream, _settings, _local!, remote, _log)
        {
            Tls = tls,
            Greeting = greeting,
            Verify = verify,
            Peers = ConnectedPeers.Of(System),
        };
        _open.Add(connection);
        connection.Begin();
        return connection;
    }

    private void ReviewTrust()
    {
        foreach (var connection in _open.ToArray())
        {
            if (!connection.Tls!.Review(System.Scheduler.MonotonicClock, _settings.ConnectionTimeout))
                connection.Close();
        }
    }
}
