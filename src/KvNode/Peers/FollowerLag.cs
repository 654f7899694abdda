using System.Collections.Immutable;

namespace KvNode.Peers;

/// <summary>
/// The prefixes for which the polls of some node say that the stream of a backup's follower is behind. Batches pass
/// that on, so that an import of such keys can slow down. Safe to use from all threads.
/// </summary>
internal sealed class FollowerLag(TimeProvider time)
{
    /// <summary>Longer than the time between the polls of a busy log.</summary>
    private static readonly TimeSpan ReportLife = TimeSpan.FromSeconds(1);

    private ImmutableDictionary<KeyPrefix, long> _reportedAt = ImmutableDictionary<KeyPrefix, long>.Empty;

    /// <param name="keys">Are read only while some follower is behind.</param>
    public bool IsBehind(IEnumerable<Key> keys) => Volatile.Read(ref _reportedAt) is { IsEmpty: false } reports
        && reports.Any(report => IsRecent(report.Value) && keys.Any(report.Key.Matches));

    public void Report(KeyPrefix prefix) => ImmutableInterlocked.Update(
        ref _reportedAt,
        reports => reports.RemoveRange(reports.Where(report => !IsRecent(report.Value)).Select(report => report.Key))
            .SetItem(prefix, time.GetTimestamp()));

    private bool IsRecent(long reportedAt) => time.GetElapsedTime(reportedAt) < ReportLife;
}
