using System.Collections.Concurrent;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>
/// A client's connections. <see cref="SocketsHttpHandler"/> cannot be told to empty its pool, but it passes over a
/// connection whose stream is closed.
/// </summary>
internal sealed class OpenConnections
{
    /// <summary>
    /// Below the nodes' <c>kv.http.keep-alive-timeout</c>: a write on a closing connection has no known outcome.
    /// </summary>
    public static readonly TimeSpan IdleLimit = TimeSpan.FromSeconds(30);

    /// <summary>Spares a busy client a look at all its connections for each request.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<ConnectionStream, bool> _streams = new();
    private readonly Lock _gate = new();
    private long _checkAt;

    public void Add(ConnectionStream stream) => _streams[stream] = true;

    public void Remove(ConnectionStream stream) => _streams.TryRemove(stream, out _);

    /// <summary>
    /// Closes those that are past the <see cref="IdleLimit"/>. The handler checks that limit only on a timer, not
    /// when it takes a connection, so the first request of a process that was frozen would get a dead one.
    /// </summary>
    public void CloseExpired(TimeSpan now)
    {
        if (now.Ticks < Volatile.Read(ref _checkAt))
            return;
        // Requests that start meanwhile wait here, or they could take a connection that is about to be closed.
        lock (_gate)
        {
            if (now.Ticks < _checkAt)
                return;
            foreach (var (stream, _) in _streams)
                stream.CloseIf(last => last.EndedAt <= now - IdleLimit);
            Volatile.Write(ref _checkAt, (now + CheckInterval).Ticks);
        }
    }

    /// <summary>
    /// Closes the idle ones to a silent node, and all others that have not worked since. What has silenced one, such as
    /// a firewall that forgot it, has usually silenced those too, and each would cost another timeout.
    /// </summary>
    public void CloseIdle(Node silent, TimeSpan since)
    {
        foreach (var (stream, _) in _streams)
            stream.CloseIf(last => last.Node == silent ? last.EndedAt < TimeSpan.MaxValue : last.EndedAt <= since);
    }
}
