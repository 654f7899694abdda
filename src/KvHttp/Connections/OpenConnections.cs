using Microsoft.AspNetCore.Connections;

namespace KvHttp.Connections;

/// <summary>
/// Counts open connections and drains them at shutdown. A request sent while the server closes the connection gets no
/// response (RFC 9112, 9.5), so clients are first told with <c>Connection: close</c>.
/// </summary>
internal sealed class OpenConnections
{
    private readonly TaskCompletionSource _gone = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _areEnding;

    /// <summary>Open connections, plus one while the listener may accept more.</summary>
    private int _count = 1;

    /// <summary>True: each answer ends its connection.</summary>
    public bool AreEnding => _areEnding;

    /// <summary>Kestrel connection middleware.</summary>
    public ConnectionDelegate Count(ConnectionDelegate next) => async connection =>
    {
        Interlocked.Increment(ref _count);
        try
        {
            await next(connection);
        }
        finally
        {
            Leave();
        }
    };

    /// <summary>Call once, after the listener has stopped accepting.</summary>
    /// <returns>Done when no connection is left.</returns>
    public Task EndAsync()
    {
        _areEnding = true;
        Leave();
        return _gone.Task;
    }

    private void Leave()
    {
        if (Interlocked.Decrement(ref _count) == 0)
            _gone.TrySetResult();
    }
}
