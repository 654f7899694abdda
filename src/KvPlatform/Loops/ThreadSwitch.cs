using System.Runtime.CompilerServices;

namespace KvPlatform.Loops;

/// <summary>
/// Moves the method that awaits it to another thread. That method's caller need not follow: the method may be over
/// before the caller looks.
/// </summary>
/// <param name="target">Runs the method as <see cref="WorkKind.Gathering"/> work; null = the pool does.</param>
/// <param name="isNeeded">False if the method is to go on at once.</param>
internal readonly struct ThreadSwitch(Loop? target, bool isNeeded = true) : ICriticalNotifyCompletion
{
    public bool IsCompleted => !isNeeded;

    public ThreadSwitch GetAwaiter() => this;

    public void GetResult()
    {
        // A switch has no result, and cannot fail.
    }

    public void OnCompleted(Action continuation) => UnsafeOnCompleted(continuation);

    public void UnsafeOnCompleted(Action continuation)
    {
        if (target is null)
            ThreadPool.UnsafeQueueUserWorkItem(static go => go(), continuation, preferLocal: false);
        else
            target.Post(new Continuation(continuation), WorkKind.Gathering);
    }

    private sealed class Continuation(Action go) : IThreadPoolWorkItem
    {
        public void Execute() => go();
    }
}
