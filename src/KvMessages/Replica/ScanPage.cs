namespace KvMessages.Replica;

/// <summary>
/// Asks a node for one page of its own entries in a key range, in key order. The answer is a <see cref="ScannedPage"/>
/// or a <see cref="ReplicaFailed"/>.
/// </summary>
/// <param name="Start">Where the page begins.</param>
/// <param name="AfterStart">True excludes the start key, false includes it.</param>
/// <param name="End">Where the range ends, excluded; null = after the last key.</param>
/// <param name="LiveAt">Only values that are live then (milliseconds since the Unix epoch); null = all entries,
/// tombstones and expired ones too.</param>
/// <param name="MaxEntries">At most this many entries, 1 or more.</param>
/// <param name="MaxBytes">At most this many bytes, as <see cref="ScannedPage.SizeOf"/> counts, unless a single entry
/// has more.</param>
public sealed record ScanPage(Key Start, bool AfterStart, Key? End, long? LiveAt, int MaxEntries, int MaxBytes)
    : ReplicaRequest
{
    public override Key Key => Start;

    /// <summary>Asks for entries <see cref="Entry.WithoutValue"/>.</summary>
    public bool KeysOnly { get; init; }

    /// <summary>Asks for large entries <see cref="Entry.WithoutValue"/>. Any other may come so too, or none.</summary>
    internal bool OmitsLargeValues { get; init; }

    /// <summary>Asks for <see cref="ScannedPage.Sizes"/>.</summary>
    internal bool WantsSizes { get; init; }

    /// <summary>Null = the page leaves nothing out.</summary>
    internal ScanFilter? ScanFilter { get; init; }
}
