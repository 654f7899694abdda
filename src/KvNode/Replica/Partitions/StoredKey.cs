using KvMessages.Repair;

namespace KvNode.Replica.Partitions;

/// <summary>What a replica durably has for one key.</summary>
/// <param name="Entry">Null = no row, or none that matters to the request.</param>
/// <param name="Promise">The ballot of the open promise; <see cref="Version.None"/> = there is none.</param>
/// <param name="Watermark">The GC watermark of the key's partition.</param>
internal readonly record struct StoredKey(Entry? Entry, Version Promise, RepairMark Watermark)
{
    public Version Version => Entry?.Version ?? Version.None;
}
