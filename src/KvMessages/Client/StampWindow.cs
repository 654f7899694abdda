namespace KvMessages.Client;

/// <summary>
/// The times that the version of a plain write may have, in milliseconds since the Unix epoch. A node that has hung
/// cannot tell how long a request has waited. But once the key has a version beyond the window, the write is harmless.
/// </summary>
/// <param name="After">The coordinator moves its clock past this time, so it can supersede an earlier window.</param>
/// <param name="Until">The coordinator neither stamps nor restamps the write later.</param>
internal readonly record struct StampWindow(long After, long Until)
{
    /// <summary>A later time would leave no version above it.</summary>
    public const long Latest = (1L << 44) - 2;

    public Version Lowest => Version.Of(After + 1, 0, 0);

    public bool Contains(Version version) => version.Milliseconds > After && version.Milliseconds <= Until;
}
