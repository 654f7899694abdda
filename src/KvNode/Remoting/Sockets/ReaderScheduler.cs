using System.IO.Pipelines;
using KvNode.Runtime;

namespace KvNode.Remoting.Sockets;

/// <summary>Resumes a pipe's loop on the calling <see cref="ReaderThread"/>, else on the thread pool.</summary>
internal sealed class ReaderScheduler : PipeScheduler
{
    public static ReaderScheduler Instance { get; } = new();

    public override void Schedule(Action<object?> action, object? state) => ReaderThread.Queue(new Work(action, state));

    private sealed class Work(Action<object?> action, object? state) : IThreadPoolWorkItem
    {
        public void Execute() => action(state);
    }
}
