namespace KvNode.Storage.Buffered;

/// <summary>The entries that may not be in the table yet. One buffer fills while the other is flushed.</summary>
/// <param name="Flushing">The older buffer; null if no flush is in progress.</param>
internal sealed record Buffers(EntryBuffer Filling, EntryBuffer? Flushing)
{
    /// <summary>Approximate memory use.</summary>
    public long Bytes => Filling.Bytes + (Flushing?.Bytes ?? 0);

    /// <summary>The number of entries; a key rewritten since the flush began counts twice.</summary>
    public long Count => Filling.Count + (Flushing?.Count ?? 0);

    public Entry? Find(Key key) => Filling.Find(key) ?? Flushing?.Find(key);
}
