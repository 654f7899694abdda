using KvCommands.Bulk.Import;

namespace KvCommands.Copies;

/// <summary>
/// Finds the keys that an interrupted copy has written, and that the source has lost since. It lists the destination
/// in step with the source, and so passes each key before this run writes it.
/// </summary>
internal sealed class SurplusKeys(CopyEnd destination, RingTime time)
{
    /// <summary>The keys that outlast the source's entry, each with the time at which that entry ends.</summary>
    private readonly Dictionary<string, DateTimeOffset> _outlasting = new(StringComparer.Ordinal);

    /// <param name="source">In key order, under the destination's prefix. It is passed on unchanged.</param>
    public async IAsyncEnumerable<Item> CompareAsync(IAsyncEnumerable<Item> source)
    {
        await using var present = destination.Client.ListKeysOfAllNodesAsync(destination.Prefix).GetAsyncEnumerator();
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
    /// <exception cref="KvException">The destination has failed or refused.</exception>
    public async Task<List<string>> FindAsync()
    {
        if (_outlasting.Count == 0)
            return [];
        await time.RefreshAsync();
        var now = time.GetUtcNow();
        var lost = _outlasting.Where(key => key.Value <= now).Select(key => key.Key);
        return await CurrentValues.ReadAsync(destination.Client, lost)
            .Where(entry => Outlasts(entry.ExpiresAt, now)).Select(entry => entry.Key).ToListAsync();
    }

    private static bool Outlasts(DateTimeOffset? expiry, DateTimeOffset end) =>
        expiry is null || expiry > end + Differences.ExpirySlack;
}
