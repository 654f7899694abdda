namespace KvCommands.Bulk;

/// <summary>Looks keys up in the ring. Unlike a listing, this needs rights to these keys alone.</summary>
internal static class CurrentValues
{
    /// <summary>Bounds the memory that the ring's values take.</summary>
    public const int KeysAtOnce = 128;

    /// <returns>The entries of the keys that have a value.</returns>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public static async IAsyncEnumerable<KvEntry> ReadAsync(KvClient client, IEnumerable<string> keys)
    {
        foreach (var some in keys.Chunk(KeysAtOnce))
        {
            foreach (var result in await client.BatchAsync(some.Select(KvOperation.Get)))
            {
                if (result.Error is { } error)
                    throw error;
                if (result.Entry is { } entry)
                    yield return entry;
            }
        }
    }
}
