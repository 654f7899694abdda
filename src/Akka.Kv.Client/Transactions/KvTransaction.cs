using Akka.Kv.Client.Transactions;

namespace Akka.Kv.Client;

/// <summary>The keys as one call of a function of <c>RunTransactionAsync</c> sees them.</summary>
/// <remarks>
/// All that it reads has existed at one moment: each request for more keys also checks those that were read before.
/// If one has changed, the read throws, and the function is called again even if it catches that exception.
/// Writes are sent when the function has returned. It may touch 128 keys, and is safe for concurrent use.
/// </remarks>
public sealed class KvTransaction
{
    private readonly Func<IEnumerable<KvOperation>, CancellationToken, Task<KvTransactionResult>> _transact;
    private readonly CancellationToken _cancellationToken;
    private readonly Lock _lock = new();
    private readonly Footprint _footprint = new();

    /// <summary>Reads take turns, since two that overlap could not check each other's keys.</summary>
    private Task _lastRead = Task.CompletedTask;

    private bool _isStale;
    private bool _hasEnded;

    internal KvTransaction(
        Func<IEnumerable<KvOperation>, CancellationToken, Task<KvTransactionResult>> transact,
        CancellationToken cancellationToken)
    {
        _transact = transact;
        _cancellationToken = cancellationToken;
    }

    /// <summary>Reads a key. Only the first read of a key that the function has not written needs a request.</summary>
    /// <returns>Null if it has no value. One that the function has put has the version 0, and no expiry.</returns>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    /// <exception cref="InvalidOperationException">It is the 129th key, or the function has ended.</exception>
    /// <exception cref="KvException">The read was refused, or no node served it in time.</exception>
    public async Task<KvEntry?> GetAsync(string key) =>
        (await GetManyAsync(Utf8.CheckKey(key)).ConfigureAwait(false))[0];

    /// <summary>As <see cref="GetAsync"/>, for several keys in one request.</summary>
    /// <returns>An entry or null for each key, in their order.</returns>
    public async Task<IReadOnlyList<KvEntry?>> GetManyAsync(params IEnumerable<string> keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        string[] all = [.. keys.Select(key => Utf8.CheckKey(key, nameof(keys)))];
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        KvOperation?[] writes;
        Task before;
        lock (_lock)
        {
            ThrowIfOver();
            writes = _footprint.Ask(all);
            before = _lastRead;
            _lastRead = turn.Task;
        }

        try
        {
            await before.ConfigureAwait(false);
            await FetchAsync(all.Where((_, index) => writes[index] is null)).ConfigureAwait(false);
            lock (_lock)
                return [.. all.Zip(writes, _footprint.EntryOf)];
        }
        finally
        {
            turn.SetResult();
        }
    }

    /// <summary>Stores a copy of a value. It expires after <paramref name="ttl"/>, or never if that is null.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    /// <exception cref="InvalidOperationException">It is the 129th key, or the function has ended.</exception>
    public void Put(string key, byte[] value, TimeSpan? ttl = null) =>
        Write(KvOperation.Put(key, Values.Check(value).ToArray(), ttl));

    /// <summary>Stores a text as UTF-8. It expires after <paramref name="ttl"/>, or never if that is null.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    /// <exception cref="InvalidOperationException">It is the 129th key, or the function has ended.</exception>
    public void Put(string key, string value, TimeSpan? ttl = null) => Write(KvOperation.Put(key, value, ttl));

    /// <summary>Deletes a key. It is no error if the key has no value.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long or not valid Unicode.</exception>
    /// <exception cref="InvalidOperationException">It is the 129th key, or the function has ended.</exception>
    public void Delete(string key) => Write(KvOperation.Delete(key));

    /// <summary>Calls the function, and sends its writes.</summary>
    /// <returns>Not done after a conflict.</returns>
    internal async Task<(bool IsDone, T Result)> RunAsync<T>(Func<KvTransaction, Task<T>> function)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        T result;
        bool isReading;
        try
        {
            result = await function(this).ConfigureAwait(false);
        }
        catch (Exception e) when (Volatile.Read(ref _isStale) && e is not KvOutcomeUnknownException)
        {
            // The function may have wrapped the read's exception in one of its own.
            return (false, default!);
        }
        finally
        {
            lock (_lock)
            {
                _hasEnded = true;
                isReading = !_lastRead.IsCompleted;
            }
        }

        if (_isStale)
            return (false, default!);
        // Code that waits for that read may have more to write, and a part of the writes must not apply.
        if (isReading)
            throw ReadLeftRunning();
        // Without writes, the transaction has taken effect at its last request, which checked all earlier reads.
        if (_footprint.Commit() is not [_, ..] commit)
            return (true, result);
        _cancellationToken.ThrowIfCancellationRequested();
        return ((await _transact(commit, _cancellationToken).ConfigureAwait(false)).IsApplied, result);
    }

    private static InvalidOperationException ReadLeftRunning() =>
        new("The transaction's function returned during one of its reads, so nothing was written. Await each read.");

    private void Write(KvOperation write)
    {
        lock (_lock)
        {
            ThrowIfOver();
            _footprint.Write(write);
        }
    }

    private async Task FetchAsync(IEnumerable<string> keys)
    {
        List<KvOperation> request;
        lock (_lock)
        {
            ThrowIfOver();
            request = _footprint.Fetch(keys);
        }

        if (request.Count == 0)
            return;
        var answer = await _transact(request, _cancellationToken).ConfigureAwait(false);
        lock (_lock)
        {
            ThrowIfOver();
            if (!answer.IsApplied)
            {
                _isStale = true;
                throw new StaleReadException();
            }

            _footprint.Learn(request, answer.Results);
        }
    }

    private void ThrowIfOver()
    {
        if (_hasEnded)
        {
            throw new InvalidOperationException(
                "This transaction has ended. Use it only in the function that got it, and await each read there.");
        }

        if (_isStale)
            throw new StaleReadException();
    }

    /// <summary>It is no <see cref="KvException"/>, so that a function's handlers of those let it pass.</summary>
    private sealed class StaleReadException()
        : Exception("A key that the transaction has read has changed since. Its function will be called again.");
}
