namespace KvNode.Ranges;

/// <summary>The section <c>kv.listing</c>.</summary>
/// <param name="MaxLimit">The greatest <c>limit</c> of a page.</param>
/// <param name="PageSize">Bytes of entries in a page.</param>
/// <param name="MaxScans">Scans that each node makes for a page.</param>
internal sealed record ListingSettings(int MaxLimit, int PageSize, int MaxScans)
{
    public static ListingSettings Default { get; } = Read(SettingsReader.Defaults);

    public static ListingSettings Read(SettingsReader reader) => new(
        reader.Number("kv.listing.max-limit", 1, int.MaxValue),
        reader.Size("kv.listing.page-size", 1, 64 << 20),
        reader.Number("kv.listing.max-scans", 1, int.MaxValue));
}
