using System.Text;
using KvTesting.Network;
using KvTesting.Postgres;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>A proxy that holds one statement back, and delivers it although its caller has given up.</summary>
internal sealed class LateStatement : IDisposable
{
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TcpProxy _proxy;
    private string? _text;

    public LateStatement(PostgresServer server) => _proxy = new TcpProxy(() => RouteTo(server.Port));

    public string ConnectionString =>
        $"Host=127.0.0.1;Port={_proxy.Port};Username=kv;Database=postgres;Command Timeout=5";

    /// <summary>Holds the next message with this text. A prepared statement is sent without its own text.</summary>
    public void Hold(string text) => Volatile.Write(ref _text, text);

    /// <summary>Completes when the server has run the statement.</summary>
    public Task Deliver()
    {
        _released.SetResult();
        return _answered.Task.WaitAsync(Eventually.Patience);
    }

    public void Dispose() => _proxy.Dispose();

    private Route RouteTo(int port)
    {
        var isLate = false;
        return new Route(port)
        {
            ToServer = async (bytes, end) =>
            {
                // The end of the connection must not overtake the answer.
                if (isLate)
                {
                    await _answered.Task.WaitAsync(end);
                }
                else if (TryCatch(bytes))
                {
                    await _released.Task.WaitAsync(end);
                    isLate = true;
                }

                return bytes;
            },
            ToCaller = (bytes, _) =>
            {
                if (isLate)
                    _answered.TrySetResult();
                return Task.FromResult(bytes);
            },
        };
    }

    private bool TryCatch(byte[] bytes) =>
        Volatile.Read(ref _text) is { } text && bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0
        && Interlocked.Exchange(ref _text, null) is not null;
}
