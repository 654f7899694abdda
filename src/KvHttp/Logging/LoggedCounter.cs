using System.Diagnostics.Metrics;

namespace KvHttp.Logging;

/// <summary>Counts something that clients can cause at any rate, by reason, and allows one log line a minute.</summary>
internal sealed class LoggedCounter(TimeProvider time, params string[] reasons)
{
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _counts = reasons.ToDictionary(reason => reason, _ => 0L);
    private long? _loggedAt;

    /// <returns>The total of all reasons if a log line is due, and otherwise null.</returns>
    public long? Add(string reason)
    {
        lock (_lock)
        {
            _counts[reason]++;
            if (_loggedAt is { } last && time.GetElapsedTime(last) < LogInterval)
                return null;
            _loggedAt = time.GetTimestamp();
            return _counts.Values.Sum();
        }
    }

    public Measurement<long>[] Measure()
    {
        lock (_lock)
            return [.. _counts.Select(count => new Measurement<long>(count.Value, [new("reason", count.Key)]))];
    }
}
