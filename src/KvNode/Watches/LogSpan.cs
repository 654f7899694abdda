namespace KvNode.Watches;

/// <summary>Stands for any number of changes in one member's log.</summary>
internal sealed class LogSpan(ChangeCursor after, Version lowest)
{
    public ChangeCursor After { get; set; } = after;

    /// <summary>How many changes of the page that begins at <see cref="After"/> have been taken.</summary>
    public int Taken { get; set; }

    public long UpTo { get; set; }

    /// <summary>None of the changes that the stream needs has a lower version.</summary>
    public Version Lowest { get; set; } = lowest;
}
