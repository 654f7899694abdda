using Akka.Kv.Client.Transport.SendOnce;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>
/// One attempt, as the layers below the application's handlers see it. It flows with the execution context, since a
/// handler that clones a request may leave its options behind.
/// </summary>
/// <param name="write">Null for a read.</param>
internal sealed class Exchange(Node node, WriteTicket? write, OpenConnections connections)
{
    private static readonly AsyncLocal<Exchange?> Flowing = new();

    private long _endedAt = long.MaxValue;

    public static Exchange? Current { get => Flowing.Value; set => Flowing.Value = value; }

    public Node Node => node;

    public WriteTicket? Write => write;

    public OpenConnections Connections => connections;

    /// <summary>Since when its connection is idle; <see cref="TimeSpan.MaxValue"/> while it is in use.</summary>
    public TimeSpan EndedAt
    {
        get => new(Volatile.Read(ref _endedAt));
        set => Volatile.Write(ref _endedAt, value.Ticks);
    }

    /// <returns>Null unless it is this attempt's write: a handler may send other requests, as for a token.</returns>
    public WriteTicket? TicketOf(HttpRequestMessage request)
    {
        var isForStore = request.RequestUri?.AbsolutePath.Contains("/v0/", StringComparison.Ordinal) == true;
        return isForStore && request.Method != HttpMethod.Get ? write : null;
    }
}
