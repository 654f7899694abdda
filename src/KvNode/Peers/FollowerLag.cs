namespace KvNode.Peers;

/// <summary>
/// Whether the polls of some node say that the stream of a backup's follower is behind. Batches pass that on, so that
/// an import can slow down. Safe to use from all threads.
/// </summary>
internal sealed class FollowerLag(TimeProvider time)
{
    private const long Never = long.MinValue;

    /// <summary>Longer than the time between the polls of a busy log.</summary>
    private static readonly TimeSpan ReportLife = TimeSpan.FromSeconds(1);

    private long _reportedAt = Never;

    public bool IsBehind => Volatile.Read(ref _reportedAt) is not Never and var at
        && time.GetElapsedTime(at) < ReportLife;

    public void Report() => Volatile.Write(ref _reportedAt, time.GetTimestamp());
}
