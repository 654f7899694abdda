namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Decides when a chain gets its next file. The ring offers a cut every five seconds, but each file costs a request to
/// the store. All times are monotonic, and count from the start of the recording.
/// </summary>
internal sealed class PointSchedule
{
    /// <summary>A point shows that the follower is alive. The first cut after this time comes at about 30 s.</summary>
    private static readonly TimeSpan RoutineInterval = TimeSpan.FromSeconds(28);

    private TimeSpan _routineAt = RoutineInterval;

    /// <summary>Since when the next file is needed for another reason than routine; null if it is not.</summary>
    private TimeSpan? _neededSince = TimeSpan.Zero;

    private bool _hasNews = true;

    /// <summary>While no point comes about, files still end, so that a restart can resume the watch.</summary>
    public static TimeSpan LongestFile { get; } = TimeSpan.FromSeconds(10);

    public bool IsPointDue(TimeSpan now) => _neededSince is not null || now >= _routineAt;

    public bool IsFileDue(TimeSpan now) => now - (_neededSince ?? _routineAt) >= LongestFile;

    /// <summary>Takes a change or a correction.</summary>
    public void AddLine(TimeSpan now) => (_neededSince, _hasNews) = (_neededSince ?? now, true);

    public void EndFile(TimeSpan now) => _neededSince = now;

    /// <summary>
    /// A point with news is followed by another. Its corrections may hide a transaction, and its last changes may be
    /// later than the time until which it is complete.
    /// </summary>
    public void EndPoint(TimeSpan now)
    {
        (_neededSince, _hasNews) = (_hasNews ? now : null, false);
        if (now >= _routineAt)
            _routineAt = now + RoutineInterval;
    }
}
