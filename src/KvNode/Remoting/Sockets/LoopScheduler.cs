using System.IO.Pipelines;
using KvPlatform.Loops;

namespace KvNode.Remoting.Sockets;

/// <summary>Resumes a pipe's reader on the calling <see cref="Loop"/>, else in the thread pool.</summary>
internal sealed class LoopScheduler : PipeScheduler
{
    public static LoopScheduler Instance { get; } = new();

    public override void Schedule(Action<object?> action, object? state) => Loop.Queue(new Work(action, state));

    private sealed class Work(Action<object?> action, object? state) : IThreadPoolWorkItem
    {
        public void Execute() => action(state);

        public override string ToString() => "a send to a peer";
    }
}
