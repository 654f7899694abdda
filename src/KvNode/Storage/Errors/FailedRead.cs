using KvNode.Storage.Trees;

namespace KvNode.Storage.Errors;

/// <summary>A read that has thrown, in a form that a probe can repeat.</summary>
/// <param name="Key">Where in the table the read was.</param>
internal closed record FailedRead(Key Key)
{
    /// <summary>Throws whatever the reader throws.</summary>
    public abstract void Repeat(IEntryReader reader);
}

internal sealed record FailedLookup(Key Key) : FailedRead(Key)
{
    public override void Repeat(IEntryReader reader) => reader.Find([Key], new Entry?[1]);
}

/// <summary>A lookup of several keys, any of which may be the cause.</summary>
internal sealed record FailedBatch(IReadOnlyList<Key> Keys) : FailedRead(Keys[0])
{
    public override void Repeat(IEntryReader reader) => reader.Find(Keys, new Entry?[Keys.Count]);
}

/// <param name="Key">The last row that the scan has read, or its start.</param>
/// <param name="To">Excluded; null = to the end.</param>
internal sealed record FailedScan(Key Key, Key? To) : FailedRead(Key)
{
    public override void Repeat(IEntryReader reader)
    {
        using var rows = reader.Scan(Key, To);
        if (rows.Next() is { } first && first.Key.Equals(Key))
            rows.Next();
    }
}

/// <summary>A page of <see cref="IEntryReader.Expired"/>.</summary>
internal sealed record FailedSweep(Entry? After, long Now, int Limit) : FailedRead(After?.Key ?? DigestIndex.FirstKey)
{
    public override void Repeat(IEntryReader reader) => reader.Expired(After, Now, Limit);
}
