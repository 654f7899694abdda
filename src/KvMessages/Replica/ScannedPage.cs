using KvMessages.Wire;

namespace KvMessages.Replica;

/// <summary>A part of a range.</summary>
/// <param name="Entries">One entry for each key, in key order. It may be empty if the scan skipped many.</param>
/// <param name="Next">The next page begins after this key; null = the range ends here.</param>
public sealed record ScannedPage(IReadOnlyList<Entry> Entries, Key? Next) : ReplicaReply
{
    /// <summary>An upper bound of the bytes that an entry takes in a page, in memory or on the wire.</summary>
    public static int SizeOf(Entry entry) => entry.Key.Utf8.Length + EntryCodec.SizeOf(entry) + Overhead;

    /// <summary>
    /// Bytes counted for each entry's tags, lengths and objects, so that tiny entries fill a page too.
    /// </summary>
    public const int Overhead = 64;

    /// <summary>The bytes of each entry's stored value; null = not asked for, or the node is an older one.</summary>
    internal IReadOnlyList<int>? Sizes { get; init; }

    /// <summary>Null = nothing is left out.</summary>
    internal Omissions? Omissions { get; init; }
}
