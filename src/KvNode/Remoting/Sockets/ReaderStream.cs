using System.Net.Sockets;
using KvNode.Runtime;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// A socket's stream whose reads block its <see cref="Reader"/> until there are bytes. They then complete at once, so
/// the asynchronous code above, TLS included, stays on that thread. On other threads it is a plain stream.
/// </summary>
internal sealed class ReaderStream(Socket socket) : NetworkStream(socket, ownsSocket: true)
{
    /// <summary>Not started by the stream.</summary>
    public ReaderThread Reader { get; } = new();

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (ReaderThread.Current == Reader)
        {
            // TLS waits for each record with an empty read first, which would double the system calls.
            if (buffer.IsEmpty)
                return ValueTask.FromResult(0);
            Reader.FinishTurn();
            // Disposing the stream shuts the socket down, which ends the wait.
            Socket.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectRead);
        }

        return base.ReadAsync(buffer, cancellationToken);
    }
}
