using System.Numerics;
using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>The outcomes of the last half minute, second by second. Times are on a monotonic clock.</summary>
internal sealed class OutcomeWindow
{
    /// <summary>Failures of fewer keys may be a matter of those keys, which are busy or damaged.</summary>
    private const int SeveralKeys = 3;

    private readonly Queue<(TimeSpan At, OutcomeCounts Counts)> _seconds = [];

    public static TimeSpan Length { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The seconds in which a request has ended, the oldest first.</summary>
    public IReadOnlyCollection<(TimeSpan At, OutcomeCounts Counts)> Seconds => _seconds;

    public OutcomeCounts Total => _seconds.Aggregate(default(OutcomeCounts), (sum, second) => sum.Plus(second.Counts));

    public bool HaveSeveralKeysFailed => BitOperations.PopCount(Total.FailedKeys) >= SeveralKeys;

    /// <summary>Estimated from one failure of each second; null if there was none.</summary>
    public string? CommonestFailure => _seconds.Select(second => second.Counts).Where(one => one.Failure is not null)
        .GroupBy(one => one.Failure).MaxBy(same => same.Sum(one => one.Failed))?.Key;

    /// <summary>A client that repeats a failing key must not outweigh the others, so such a key counts once.</summary>
    /// <param name="blamesRing">Other evidence says that the keys are not the cause.</param>
    /// <returns>The outcomes as they count.</returns>
    public OutcomeCounts Add(TimeSpan now, OutcomeCounts second, bool blamesRing)
    {
        while (_seconds.TryPeek(out var oldest) && now - oldest.At > Length)
            _seconds.Dequeue();
        if (!blamesRing && BitOperations.PopCount(second.FailedKeys) is < SeveralKeys and var keys)
            second = second with { Failed = Math.Min(second.Failed, keys) };
        if (second.Count > 0)
            _seconds.Enqueue((now, second));
        return second;
    }
}
