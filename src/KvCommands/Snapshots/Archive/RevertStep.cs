using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots.Archive;

/// <summary>How one key differs from a point, and what a revert does about that.</summary>
/// <param name="Current">Null if the ring has no value.</param>
/// <param name="Saved">Null if the point has none, or its value has expired since.</param>
internal sealed record RevertStep(string Key, KvEntry? Current, Item? Saved)
{
    public RevertAction Action => (Current, Saved) switch
    {
        (null, _) => RevertAction.Create,
        ({ ExpiresAt: not null }, _) => RevertAction.Leave,
        (_, null) => RevertAction.Delete,
        _ => RevertAction.Overwrite,
    };

    /// <summary>Pairs the keys of two sequences in key order.</summary>
    /// <param name="time">Tells ring time.</param>
    /// <param name="hasTransactions">A later expiry then counts, since it may be part of a transaction.</param>
    /// <returns>The steps for the keys that differ in their values or expiries.</returns>
    public static async IAsyncEnumerable<RevertStep> Between(
        IAsyncEnumerable<KvEntry> current, IEnumerable<Item> saved, TimeProvider time, bool hasTransactions)
    {
        using var items = saved.Where(item => !item.IsExpiredAt(time.GetUtcNow())).GetEnumerator();
        var item = items.MoveNext() ? items.Current : null;
        await foreach (var entry in current)
        {
            for (; item is not null && SnapshotPart.Precedes(item.Key, entry.Key); item = Next())
                yield return new(item.Key, Current: null, item);
            var match = item?.Key == entry.Key ? item : null;
            if (match is null || !AreAlike(entry, match, hasTransactions))
                yield return new(entry.Key, entry, match);
            item = match is null ? item : Next();
        }

        for (; item is not null; item = Next())
            yield return new(item.Key, Current: null, item);

        Item? Next() => items.MoveNext() ? items.Current : null;
    }

    /// <summary>Applies only if the key is still as it was listed.</summary>
    public KvOperation Operation(TimeProvider time) => Saved switch
    {
        null => KvOperation.Delete(Key, KvCondition.Unchanged(Current)),
        { ExpiresAt: { } end } => KvOperation.PutUntil(Key, Saved.Value, end, time, KvCondition.Unchanged(Current)),
        _ => KvOperation.Put(Key, Saved.Value, ttl: null, KvCondition.Unchanged(Current)),
    };

    public string ToLine() => $"{Action.ToString().ToLowerInvariant()}\t{Escaping.Field(Key)}";

    /// <summary>Adds a line for the value that goes, and one for the value that comes, as in a diff.</summary>
    public IEnumerable<string> ToLinesWithValues()
    {
        yield return ToLine();
        if (Current is not null)
            yield return ValueLine('-', Current.Value, Current.ExpiresAt);
        if (Saved is not null)
            yield return ValueLine('+', Saved.Value, Saved.ExpiresAt);
    }

    private static bool AreAlike(KvEntry entry, Item item, bool hasTransactions) =>
        Differences.Holds(entry, item) && !(hasTransactions && Differences.Between(item, entry) == Difference.Expiry);

    private static string ValueLine(char sign, byte[] value, DateTimeOffset? expiresAt) =>
        $"{sign}\t{Escaping.Field(value)}" + (expiresAt is { } time ? $"\texpires {Cells.Time(time)}" : "");
}

internal enum RevertAction
{
    Create,
    Overwrite,
    Delete,

    /// <summary>The key's value expires, so it may be a lease that somebody holds.</summary>
    Leave,
}
