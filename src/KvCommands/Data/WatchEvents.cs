namespace KvCommands.Data;

/// <summary>Turns what a watch delivers into the events <c>put</c>, <c>delete</c> and <c>synced</c>.</summary>
internal static class WatchEvents
{
    public static async IAsyncEnumerable<Row> OfKey(string key, IAsyncEnumerable<KvEntry?> entries)
    {
        await foreach (var entry in entries)
            yield return entry is null ? Delete(key) : Put(entry);
    }

    /// <summary>A stream may repeat itself or start over. A script sees only what that has changed.</summary>
    public static async IAsyncEnumerable<Row> OfPrefix(IAsyncEnumerable<KvChange> changes)
    {
        var printed = new Dictionary<string, KvVersion>();
        var unconfirmed = new HashSet<string>();
        var isSynced = false;
        await foreach (var change in changes)
        {
            switch (change)
            {
                case KvChange.Reset:
                    unconfirmed = [.. printed.Keys];
                    break;
                case KvChange.Put(var entry):
                    unconfirmed.Remove(entry.Key);
                    if (!printed.TryGetValue(entry.Key, out var version) || version != entry.Version)
                        yield return Put(entry);
                    printed[entry.Key] = entry.Version;
                    break;
                case KvChange.Delete(var key) delete when printed.Remove(key):
                    yield return Delete(key) with { IsExpired = delete.IsExpired };
                    break;
                case KvChange.Synced synced:
                    foreach (var key in unconfirmed.Where(printed.Remove))
                        yield return Delete(key);
                    unconfirmed.Clear();
                    if (!isSynced)
                        yield return new(Key: null) { Event = "synced", At = synced.At };
                    isSynced = true;
                    break;
            }
        }
    }

    private static Row Put(KvEntry entry) => Row.Of(entry) with { Event = "put" };

    private static Row Delete(string key) => new(key) { Event = "delete" };
}
