using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots;

/// <summary>
/// Finds the keys that the destination of a resumed copy or restore has, and its source lacks. It lists the destination
/// in step with the source, and so passes each key before this run writes it.
/// </summary>
/// <param name="slack">By how much a slow write can have delayed an expiry.</param>
internal sealed class SurplusKeys(KvClient destination, string prefix, RingTime time, TimeSpan slack)
{
    /// <summary>The keys that outlast the source's entry, each with the time at which that entry ends.</summary>
    private readonly Dictionary<string, DateTimeOffset> _outlasting = new(StringComparer.Ordinal);

    /// <param name="source">In key order, under the destination's prefix. It is passed on unchanged.</param>
    public async IAsyncEnumerable<Item> CompareAsync(IAsyncEnumerable<Item> source)
    {
        await using var present = destination.ListKeysOfAllNodesAsync(prefix).GetAsyncEnumerator();
        var hasMore = await present.MoveNextAsync();
        await foreach (var item in source)
        {
            for (; hasMore && !SnapshotPart.Precedes(item.Key, present.Current.Key);
                hasMore = await present.MoveNextAsync())
            {
                if (present.Current.Key != item.Key)
                    _outlasting[present.Current.Key] = DateTimeOffset.MinValue;
                else if (item.ExpiresAt is { } end && Outlasts(present.Current.ExpiresAt, end))
                    _outlasting[item.Key] = end;
            }

            yield return item;
        }

        for (; hasMore; hasMore = await present.MoveNextAsync())
            _outlasting[present.Current.Key] = DateTimeOffset.MinValue;
    }

    /// <summary>Call it after the last write. A copied value that is about to expire too does not count.</summary>
    /// <param name="hasTransactions">A later expiry then counts too, since a transaction may have set one.</param>
    /// <exception cref="KvException">The destination has failed or refused.</exception>
    public async Task<List<string>> FindAsync(bool hasTransactions)
    {
        if (_outlasting.Count == 0)
            return [];
        await time.RefreshAsync();
        var now = time.GetUtcNow();
        var suspects = _outlasting.Where(key => key.Value <= now || hasTransactions).Select(key => key.Key);
        return await CurrentValues.ReadAsync(destination, suspects)
            .Where(entry => _outlasting[entry.Key] is var end && end <= now
                ? Outlasts(entry.ExpiresAt, now)
                : Outlasts(entry.ExpiresAt, end + slack))
            .Select(entry => entry.Key).ToListAsync();
    }

    private static bool Outlasts(DateTimeOffset? expiry, DateTimeOffset end) =>
        expiry is null || expiry > end + Differences.ExpirySlack;
}
