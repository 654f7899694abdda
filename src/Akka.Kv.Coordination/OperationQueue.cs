using Akka.Coordination;

namespace Akka.Kv.Coordination;

/// <summary>Runs the operations of one lease one at a time, in the order of their calls.</summary>
/// <param name="timeout">How long a caller waits for its answer, including the wait for its turn.</param>
internal sealed class OperationQueue(string key, TimeSpan timeout, ILogger log)
{
    private readonly Lock _lock = new();
    private volatile Task _last = Task.CompletedTask;

    /// <summary>Completes when the operations called so far have ended. It never fails.</summary>
    public Task Idle => _last;

    /// <param name="done">What the operation does to the lease, for messages: "acquired".</param>
    /// <param name="operation">Sets the answer. It runs to its end even if the answer has timed out.</param>
    /// <returns>The answer, which fails only with a <see cref="LeaseException"/>.</returns>
    public Task<bool> Enqueue(string done, Func<TaskCompletionSource<bool>, Task> operation)
    {
        var answer = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
            _last = RunAsync(_last, done, operation, answer);
        return answer.Task;
    }

    private async Task RunAsync(
        Task previous, string done, Func<TaskCompletionSource<bool>, Task> operation, TaskCompletionSource<bool> answer)
    {
        using var timer = TimeProvider.System.CreateTimer(
            _ => answer.TrySetException(new LeaseTimeoutException(
                $"The lease '{key}' was not {done} within the lease-operation-timeout of {timeout}. "
                + "Check that the store's nodes are reachable and ready.")),
            null, timeout, Timeout.InfiniteTimeSpan);
        // Yields, so that nothing runs under the caller's locks or on an actor's thread.
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await operation(answer).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            var reason = e is ObjectDisposedException ? "Its actor system has terminated." : e.Message;
            var failure = new LeaseException($"The lease '{key}' could not be {done}. {reason}", e);
            if (!answer.TrySetException(failure))
                log.FailedLate(failure.Message);
        }
    }
}
