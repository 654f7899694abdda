namespace Akka.Kv.Client.Prefixes;

/// <summary>One call that deletes a prefix: keeps its count, and deletes by the calls that every client has.</summary>
internal sealed class PrefixDeletion(
    string prefix, IProgress<long>? progress,
    Func<string, string?, CancellationToken, IAsyncEnumerable<KvKeyInfo>> list,
    Func<IEnumerable<KvOperation>, CancellationToken, Task<IReadOnlyList<KvResult>>> batch)
{
    /// <summary>As many as a batch sends at once.</summary>
    private const int KeysAtOnce = 1024;

    private const int MaxAttempts = 4;

    private long _deleted;
    private bool _isInDoubt;

    public string Prefix { get; } = Utf8.CheckPrefix(prefix).Length > 0
        ? prefix
        : throw new ArgumentException("The prefix is empty, which would delete every key.", nameof(prefix));

    /// <summary>After any delete, the call must not fail with a type that says that nothing was written.</summary>
    /// <returns>The acknowledged deletes.</returns>
    public async Task<long> RunAsync(Func<Task> steps)
    {
        try
        {
            await steps().ConfigureAwait(false);
            return _deleted;
        }
        catch (KvException e) when (_deleted > 0 || _isInDoubt)
        {
            throw new KvOutcomeUnknownException(
                $"The deletion ended early, after {_deleted} confirmed deletes. Repeat it for the rest. {e.Message}", e)
            {
                StatusCode = e.StatusCode,
                ProblemType = e.ProblemType,
            };
        }
    }

    public void Count(int deleted)
    {
        _deleted += deleted;
        if (deleted > 0)
            progress?.Report(_deleted);
    }

    /// <summary>More keys may be gone than were counted.</summary>
    public void Doubt() => _isInDoubt = true;

    public async Task ListAndDeleteAsync(string? after, CancellationToken cancellationToken)
    {
        var keys = new List<string>();
        await foreach (var entry in list(Prefix, after, cancellationToken).ConfigureAwait(false))
        {
            keys.Add(entry.Key);
            if (keys.Count < KeysAtOnce)
                continue;
            await DeleteAsync(keys, cancellationToken).ConfigureAwait(false);
            keys.Clear();
        }

        await DeleteAsync(keys, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Repeats the deletes that a node has reported as unconfirmed: the call may delete whatever is written while it
    /// runs. A delete without any answer ends the call, since it could yet start after a successful repeat.
    /// </summary>
    public async Task DeleteAsync(IReadOnlyList<string> keys, CancellationToken cancellationToken)
    {
        for (var attempt = 1; keys.Count > 0; attempt++)
        {
            KvOperation[] deletes = [.. keys.Select(key => KvOperation.Delete(key))];
            var results = await batch(deletes, cancellationToken).ConfigureAwait(false);
            var left = results.Where(result => result.Outcome is KvOutcome.Failed or KvOutcome.Unknown).ToList();
            Count(results.Count - left.Count);
            if (left.Exists(result => result.Outcome == KvOutcome.Unknown))
                Doubt();
            if (left.Find(result => IsFinal(result) || attempt == MaxAttempts) is { } failed)
                throw failed.Error ?? new KvUnavailableException("A delete of the batch failed without a reason.");
            keys = left.ConvertAll(result => result.Key);
        }
    }

    private static bool IsFinal(KvResult result) =>
        result is { Outcome: KvOutcome.Failed } or { Error.ProblemType: null };
}
