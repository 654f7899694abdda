using System.Threading.Tasks.Sources;
using KvPlatform.Loops;

namespace KvHttp.Connections;

/// <summary>
/// Hands a result that is there already to its awaiter only in a loop's next turn. It serves one wait after the other.
/// </summary>
internal sealed class NextTurn<T> : IValueTaskSource<T>, IThreadPoolWorkItem
{
    private ManualResetValueTaskSourceCore<T> _wait;
    private T _result = default!;

    /// <param name="loop">The caller's, which cannot take the turn before the caller has awaited the result.</param>
    public ValueTask<T> Yield(Loop loop, T result)
    {
        _wait.Reset();
        _result = result;
        loop.PostForNextTurn(this);
        return new(this, _wait.Version);
    }

    void IThreadPoolWorkItem.Execute() => _wait.SetResult(_result);

    T IValueTaskSource<T>.GetResult(short token) => _wait.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<T>.GetStatus(short token) => _wait.GetStatus(token);

    void IValueTaskSource<T>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _wait.OnCompleted(continuation, state, token, flags);
}
