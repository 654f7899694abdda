using System.Globalization;

namespace Akka.Kv.Extensions.Caching;

/// <summary>Reads entries in their turn.</summary>
/// <param name="timeout">The time of a read that has to wait for a write. The client limits any other.</param>
internal sealed partial class CacheReads(
    IKvClient client, KeyOrder order, StaleKeys stale, TimeSpan timeout, TimeProvider time, ILogger log)
{
    /// <summary>Takes its place before it returns.</summary>
    /// <returns>No record for a miss, and no entry if the record is that of a write just made.</returns>
    public async Task<(CacheRecord? Record, KvEntry? Entry)> ReadAsync(string key, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        using var turn = order.BeginRead(key);
        if (turn.Earlier is not { } earlier)
            return await FetchAsync(key, token).ConfigureAwait(false);

        using var timer = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(token, timer.Token);
        try
        {
            var error = await earlier.WaitAsync(either.Token).ConfigureAwait(false);
            if (turn.Source is { } write)
                return (error is null ? write.Entry.Value.Record : null, null);
            return await FetchAsync(key, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (either.IsCancellationRequested)
        {
            token.ThrowIfCancellationRequested();
            var seconds = timeout.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
            throw new KvUnavailableException(
                $"The cache entry was not read within {seconds} s, since an earlier write of it took too long. "
                + "Check the ring's health.");
        }
    }

    [LoggerMessage(4102, LogLevel.Warning,
        "The value of {Key} is not a cache entry, and counts as a miss. Give the cache a prefix of its own.")]
    private static partial void LogForeignValue(ILogger log, string key);

    private async Task<(CacheRecord? Record, KvEntry? Entry)> FetchAsync(string key, CancellationToken token)
    {
        var entry = await client.GetOrFailFastAsync(key, token).ConfigureAwait(false);
        var record = entry is null ? null : CacheRecord.Parse(entry.Value);
        if (entry is not null && record is null)
            LogForeignValue(log, key);
        return (stale.Hides(key, record) ? null : record, entry);
    }
}
