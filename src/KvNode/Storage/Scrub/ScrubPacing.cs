namespace KvNode.Storage.Scrub;

/// <summary>
/// Computes the pauses that limit a scrub's read rate; only a single read can exceed it. A scrub that falls behind does
/// not catch up.
/// </summary>
/// <param name="bytesPerSecond">1 or more.</param>
internal sealed class ScrubPacing(long bytesPerSecond)
{
    private TimeSpan _owed;

    /// <summary>Records a read, and returns how long to pause.</summary>
    public TimeSpan Read(long bytes, TimeSpan took)
    {
        _owed = NotNegative(_owed + TimeSpan.FromSeconds((double)bytes / bytesPerSecond) - took);
        return _owed;
    }

    /// <summary>Records the actual length of a pause.</summary>
    public void Rested(TimeSpan time) => _owed = NotNegative(_owed - time);

    private static TimeSpan NotNegative(TimeSpan time) => time > TimeSpan.Zero ? time : TimeSpan.Zero;
}
