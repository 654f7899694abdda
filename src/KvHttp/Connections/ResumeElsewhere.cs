using System.Threading.Tasks.Sources;

namespace KvHttp.Connections;

/// <summary>
/// Makes whoever awaits a task leave the current thread. It resumes on the thread that completes the task, or in the
/// pool if that has happened. <c>Task.Yield</c> in a callee cannot do this: it may be over before the caller looks.
/// </summary>
internal sealed class ResumeElsewhere<T> : IValueTaskSource<T>
{
    private readonly ValueTask<T> _task;
    private volatile bool _isAwaited;

    private ResumeElsewhere(ValueTask<T> task) => _task = task;

    public static ValueTask<T> After(ValueTask<T> task) => new(new ResumeElsewhere<T>(task), token: 0);

    T IValueTaskSource<T>.GetResult(short token) => _task.GetAwaiter().GetResult();

    ValueTaskSourceStatus IValueTaskSource<T>.GetStatus(short token) => _task switch
    {
        _ when !_isAwaited => ValueTaskSourceStatus.Pending,
        { IsCompleted: false } => ValueTaskSourceStatus.Pending,
        { IsCanceled: true } => ValueTaskSourceStatus.Canceled,
        { IsFaulted: true } => ValueTaskSourceStatus.Faulted,
        _ => ValueTaskSourceStatus.Succeeded,
    };

    void IValueTaskSource<T>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        _isAwaited = true;
        _task.ConfigureAwait(false).GetAwaiter().OnCompleted(() => continuation(state));
    }
}
