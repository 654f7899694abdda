namespace Akka.Kv.Client.Transport.Updates;

/// <summary>
/// Lets a client's conflicting updates of one key take turns. Racing, n of them need about n² requests, and most would
/// run out of time.
/// </summary>
internal sealed class UpdateQueues
{
    /// <summary>The end of each key's last turn; with an error if the ring could not serve that.</summary>
    private readonly Dictionary<string, Task<KvException?>> _last = new(StringComparer.Ordinal);

    /// <exception cref="KvUnavailableException">Also after that of an earlier turn: timeouts would add up.</exception>
    public async Task<T> RunAsync<T>(string key, Func<Task<T>> update, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource<KvException?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var before = Join(key, turn.Task);
        KvException? error = null;
        try
        {
            return await before.WaitAsync(cancellationToken).ConfigureAwait(false) is { } earlier
                ? throw new KvUnavailableException($"An earlier update of the key failed. {earlier.Message}", earlier)
                : await update().ConfigureAwait(false);
        }
        catch (KvUnavailableException e)
        {
            error = e;
            throw;
        }
        finally
        {
            _ = LeaveAsync();
        }

        // A cancelled update passes its turn on only when that has come.
        async Task LeaveAsync()
        {
            var outcome = await before.ConfigureAwait(false) ?? error;
            lock (_last)
            {
                if (_last[key] == turn.Task)
                    _last.Remove(key);
            }

            turn.SetResult(outcome);
        }
    }

    private Task<KvException?> Join(string key, Task<KvException?> turn)
    {
        lock (_last)
        {
            var before = _last.GetValueOrDefault(key) ?? Task.FromResult<KvException?>(null);
            _last[key] = turn;
            return before;
        }
    }
}
