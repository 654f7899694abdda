using Akka.Event;

namespace KvNode.Remoting.Tls;

/// <summary>
/// The TLS sessions of one connection. When the peer's CA is withdrawn, closing would lose the messages in
/// flight, although the peer has usually renewed its certificate by then. So both sides end the session and run a full
/// handshake on the same socket. The dialling side ends first, and sends its hello only after the other has ended too;
/// an old session therefore never reads ahead into the new one.
/// </summary>
internal sealed class TlsConnection(PeerTls tls, Stream socket, PeerTls.Party peer, PeerTls.Session first)
    : IAsyncDisposable
{
    /// <summary>Held while whole frames are sent, and from the end of a session to the start of the next.</summary>
    private readonly SemaphoreSlim _sending = new(1);

    private readonly Lock _lock = new();
    private volatile PeerTls.Session _session = first;
    private PeerTls.Party _peer = peer;

    /// <summary>Sends this side's wish for a new session; null until there is one.</summary>
    private Task? _request;

    private TimeSpan? _withdrawnAt;

    /// <summary>The current session's stream.</summary>
    public Stream Stream => _session.Stream;

    /// <summary>Checks the caller's certificate against the host that it claims, now and in later sessions.</summary>
    public Task IdentifyAsync(string host, CancellationToken cancellation)
    {
        _peer = _peer with { Host = host };
        return tls.CheckAsync(_session, _peer, cancellation);
    }

    public Task BeginSendAsync(CancellationToken cancellation) => _sending.WaitAsync(cancellation);

    public void EndSend() => _sending.Release();

    /// <summary>Asks for a new session if the peer's CA was withdrawn.</summary>
    /// <param name="now">A monotonic time.</param>
    /// <returns>False when none has begun within the limit: the connection must be closed.</returns>
    public bool Review(TimeSpan now, TimeSpan limit)
    {
        lock (_lock)
        {
            if (_withdrawnAt is null && !tls.Trust.IsWithdrawn(_session.Certificate))
                return true;
            _withdrawnAt ??= now;
            RequestRenewal();
            if (now - _withdrawnAt < limit)
                return true;
        }

        _peer.Log.Warning(RemotingEvents.AuthorityWithdrawn, _peer.Host, limit.TotalMilliseconds);
        return false;
    }

    public void RequestRenewal()
    {
        lock (_lock)
            _request ??= RequestAsync(_session);
    }

    /// <summary>Call after reading <see cref="TlsNotice.EndOfSession"/>. After a failure nothing can be sent.</summary>
    public async Task RenewAsync(CancellationToken cancellation)
    {
        if (_peer.IsCaller)
        {
            await _sending.WaitAsync(cancellation);
            await TlsNotice.EndOfSession.SendAsync(Stream, cancellation);
        }
        else
        {
            Task ended;
            lock (_lock)
                ended = _request ?? throw new IOException("the peer ended the TLS session unexpectedly");
            await ended.WaitAsync(cancellation);
        }

        var old = _session;
        var next = await tls.HandshakeAsync(socket, _peer, cancellation);
        lock (_lock)
        {
            _session = next;
            _request = null;
            _withdrawnAt = null;
        }

        _sending.Release();
        await old.Stream.DisposeAsync();
        _peer.Log.Info(RemotingEvents.SessionRenewed, _peer.Host);
    }

    public async ValueTask DisposeAsync()
    {
        await socket.DisposeAsync();
        await Stream.DisposeAsync();
        _sending.Dispose();
    }

    private async Task RequestAsync(PeerTls.Session session)
    {
        try
        {
            await _sending.WaitAsync();
            if (!_peer.IsCaller)
            {
                await TlsNotice.EndOfSession.SendAsync(session.Stream, CancellationToken.None);
                return;
            }

            if (ReferenceEquals(session, _session))
                await TlsNotice.RenewSession.SendAsync(session.Stream, CancellationToken.None);
            _sending.Release();
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            // The read loop then ends too, and notifies remoting.
            await socket.DisposeAsync();
        }
    }
}
