namespace KvHistory;

/// <summary>The times that the version of a plain write may have, in milliseconds since the Unix epoch.</summary>
/// <param name="After">Exclusive.</param>
/// <param name="Until">Inclusive.</param>
public sealed record WriteWindow(long After, long Until)
{
    /// <summary>Below its time, a version has a counter and a node's ordinal.</summary>
    private const int BitsBelowTime = 20;

    public bool Contains(ulong version) =>
        (long)(version >> BitsBelowTime) is var time && time > After && time <= Until;

    /// <summary>As in a history file.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"between {After} {Until}");
}
