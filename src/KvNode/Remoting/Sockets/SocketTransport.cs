using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// An Akka.Remote transport over .NET sockets, with the same frames and configuration keys as the DotNetty transport.
/// It avoids DotNetty's thread switch for every message sent or received, and hands remoting only connections whose
/// <see cref="Handshake"/> is between the right nodes.
/// </summary>
internal sealed class SocketTransport : Transport, IDisposable
{
    /// <summary>Linux's <c>TCP_USER_TIMEOUT</c>, in milliseconds.</summary>
    private const int UserTimeout = 18;

    private static readonly TimeSpan PauseAfterError = TimeSpan.FromMilliseconds(200);

    private readonly SocketSettings _settings;
    private readonly PeerTls? _tls;
    private readonly ILoggingAdapter _log;
    private readonly NameResolver _names;
    private readonly Dialer _dialer;
    private readonly AddressTurns _turns = new();
    private readonly PendingHandshakes _pending;
    private readonly HashSet<SocketConnection> _open = [];
    private readonly CancellationTokenSource _ending = new();
    private Socket? _listener;
    private Address? _local;

    /// <summary>The open connections that have a thread.</summary>
    private int _readers;

    /// <param name="config">The section <c>akka.remote.dot-netty.tcp</c>.</param>
    public SocketTransport(ActorSystem system, Config config)
        : this(system, config, Dns.GetHostAddresses)
    {
    }

    internal SocketTransport(ActorSystem system, Config config, Func<string, IPAddress[]> lookUp)
    {
        (System, Config) = (system, config);
        _log = Akka.Event.Logging.GetLogger(system, typeof(SocketTransport));
        _settings = new SocketSettings(config);
        _tls = PeerTls.Of(system.Settings.Config);
        (_names, _dialer) = (new NameResolver(lookUp, _log), new Dialer(_tls, _log));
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
            throw new IOException($"other nodes cannot be listened to at {_settings.Name}: {e.Message}{advice}", e);
        }

        _local = _settings.AddressOf(SchemeIdentifier, System.Name, ((IPEndPoint)_listener.LocalEndPoint!).Port);
        var incoming = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        _ = AcceptAsync(_listener, incoming.Task);
        return (_local, incoming);
    }

    /// <exception cref="InvalidAssociationException">The connection or the handshake failed.</exception>
    public override Task<AssociationHandle> Associate(Address remoteAddress) =>
        AssociateAsync(remoteAddress, remoteAddress.Port!.Value);

    /// <param name="port">The port to dial.</param>
    public async Task<AssociationHandle> AssociateAsync(Address remoteAddress, int port)
    {
        var (host, peer) = (remoteAddress.Host!, Handshake.NameOf(remoteAddress));
        using var patience = new CancellationTokenSource(_settings.ConnectionTimeout);
        Socket? socket = null;
        try
        {
            var due = _turns.Next(peer, await _names.ResolveAsync(host, patience.Token));
            (var address, socket, var stream) = await _dialer.DialAsync(host, due, port, patience.Token);
            _turns.Take(peer, address);
            return Begin(
                socket, stream, remoteAddress, reader: null, greeting: null, answer => Verify(peer, address, answer));
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            socket?.Dispose();
            _turns.Reset(peer);
            var reason = e is OperationCanceledException
                ? $"no connection within {_settings.ConnectionTimeout.TotalMilliseconds} ms"
                : e.Message;
            throw new InvalidAssociationException($"{remoteAddress}: {reason}", e);
        }
    }

    public override async Task<bool> Shutdown()
    {
        await _ending.CancelAsync();
        SocketConnection[] open;
        lock (_open)
            open = [.. _open];
        foreach (var connection in open)
            connection.Close();
        await Task.WhenAll(open.Select(connection => connection.Ended));
        Dispose();
        return true;
    }

    public void Dispose()
    {
        _listener?.Dispose();
        _ending.Dispose();
    }

    /// <summary>
    /// Remoting would record another node's UID under the peer's name, and quarantine that UID when the real peer
    /// calls. The quarantine would reach the other node and end it.
    /// </summary>
    private bool Verify(string peer, IPAddress address, Handshake? answer)
    {
        if (answer?.Sender == peer)
            _turns.Confirm(peer, address);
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
                _ = WelcomeAsync(await listener.AcceptAsync(_ending.Token), events);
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
        if (_pending.Add(socket) is { } oldest)
        {
            oldest.Dispose();
            _log.Warning(RemotingEvents.TooManyPending, _settings.MaxPendingHandshakes, _settings.Name);
        }

        try
        {
            if (await AdmitAsync(socket) is { } connection)
            {
                events.Notify(new InboundAssociation(connection));
                return;
            }
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            // Not logged: the caller may not be a node, and PeerTls has already logged a refused certificate.
        }

        _pending.Remove(socket);
        socket.Dispose();
    }

    /// <returns>Null when the caller is not a node, or has dialled another one.</returns>
    private async Task<SocketConnection?> AdmitAsync(Socket socket)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(_ending.Token);
        patience.CancelAfter(_settings.ConnectionTimeout);
        var from = (IPEndPoint)socket.RemoteEndPoint!;
        var inner = new ReaderStream(socket);
        var stream = _tls is null ? inner : await _tls.WelcomeAsync(inner, from.ToString(), _log, patience.Token);
        var greeting = await Handshake.ReadAsync(stream, patience.Token);
        if (Handshake.Parse(greeting) is not { } caller || !_pending.Remove(socket))
            return null;
        if (caller.Target.Length > 0 && caller.Target != Handshake.NameOf(_local!))
        {
            // Remoting must not see this connection, or it would drop the caller's working one for it.
            await Handshake.WriteAsync(stream, Handshake.From(_local!), patience.Token);
            return null;
        }

        var remote = new Address(SchemeIdentifier, System.Name, from.Address.ToString(), from.Port);
        return Begin(socket, stream, remote, inner.Reader, greeting, verify: null);
    }

    /// <param name="reader">Null for an outbound connection: peers send over those that they have opened.</param>
    private SocketConnection Begin(
        Socket socket, Stream stream, Address remote, ReaderThread? reader, ByteString? greeting,
        Func<Handshake?, bool>? verify)
    {
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        LimitRetransmission(socket);
        SocketConnection connection;
        lock (_open)
        {
            connection = new SocketConnection(stream, _settings.MaxFrame, _local!, remote)
            {
                Reader = _readers < _settings.ReaderThreads ? reader : null,
                Greeting = greeting,
                Verify = verify,
            };
            _readers += connection.Reader is null ? 0 : 1;
            _open.Add(connection);
        }

        _ = ForgetAsync(connection);
        connection.Begin();
        return connection;
    }

    /// <summary>
    /// TCP doubles its pause with each retransmission, so a connection can stay silent after a cut for as long as the
    /// cut lasted. This ends it when data stays unacknowledged: a dial notices the healing sooner.
    /// </summary>
    private void LimitRetransmission(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
            return;
        try
        {
            var limit = (int)_settings.AcknowledgeTimeout.TotalMilliseconds;
            socket.SetRawSocketOption((int)ProtocolType.Tcp, UserTimeout, BitConverter.GetBytes(limit));
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ProtocolOption)
        {
            // An emulated kernel may lack the option. The peer monitor then redials, a little later.
        }
    }

    private async Task ForgetAsync(SocketConnection connection)
    {
        await connection.Ended;
        lock (_open)
        {
            _open.Remove(connection);
            _readers -= connection.Reader is null ? 0 : 1;
        }
    }
}
