namespace KvCommands.Snapshots.Layout;

/// <summary>Why an old snapshot stays beyond the limits: the ring may have been emptied since.</summary>
/// <param name="Entries">Those of the old snapshot.</param>
/// <param name="Left">Those of the newest snapshot of its series.</param>
internal sealed record SharpDrop(StoredSnapshot Old, long Entries, long Left)
{
    /// <summary>The point that has the entries; null if they are those of the snapshot itself.</summary>
    public DateTimeOffset? Point { get; init; }

    public static bool IsSharp(long? entries, long? left) => entries > 2 * left;
}
