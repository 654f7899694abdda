using System.Collections.Concurrent;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>
/// A client's connections. What has silenced one, such as a firewall that forgot it, has usually silenced the idle ones
/// too, and each would cost another timeout. <see cref="SocketsHttpHandler"/> cannot be told to empty its pool, but it
/// passes over a connection whose stream is closed.
/// </summary>
internal sealed class OpenConnections
{
    private readonly ConcurrentDictionary<ConnectionStream, bool> _streams = new();

    public void Add(ConnectionStream stream) => _streams[stream] = true;

    public void Remove(ConnectionStream stream) => _streams.TryRemove(stream, out _);

    /// <summary>Closes the idle ones to a silent node, and all others that have not worked since.</summary>
    public void CloseIdle(Node silent, TimeSpan since)
    {
        foreach (var (stream, _) in _streams)
            stream.CloseIf(last => last.Node == silent ? last.EndedAt < TimeSpan.MaxValue : last.EndedAt <= since);
    }
}
