using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>
/// Decides whether one kind of background work keeps failing at a node. Times are on a monotonic clock.
/// </summary>
/// <remarks>
/// Such work may be retried only once a minute, and each attempt may begin with requests that succeed. So a
/// <see cref="FailureHistory"/>, which needs a steady flow of requests, would miss it.
/// </remarks>
/// <param name="work">Its name, in the plural.</param>
internal sealed class BackgroundHistory(string work)
{
    /// <summary>Two brief faults are no lasting one.</summary>
    private const int FewestBadSeconds = 3;

    private static readonly TimeSpan TimeToWarn = TimeSpan.FromMinutes(1);

    /// <summary>An attempt that begins well has failed by then, if it is going to.</summary>
    private static readonly TimeSpan TimeToRecover = TimeSpan.FromSeconds(15);

    /// <summary>Several retries would have come by then, so the work is no longer wanted.</summary>
    private static readonly TimeSpan TimeToForget = TimeSpan.FromMinutes(5);

    private Streak? _streak;

    public bool IsEmpty => _streak is null;

    /// <summary>Null unless the work keeps failing.</summary>
    public Symptom? Symptom => _streak is { BadSeconds: >= FewestBadSeconds } bad && bad.Last - bad.First >= TimeToWarn
        ? new Symptom(bad.First, $"{bad.Failed} requests for {work} have failed", bad.Failure)
        : null;

    public void Add(TimeSpan now, OutcomeCounts second)
    {
        if (second.IsBad)
        {
            _streak = new Streak(
                _streak?.First ?? now, now, (_streak?.BadSeconds ?? 0) + 1, (_streak?.Failed ?? 0) + second.Failed,
                second.Failure);
        }
        else if (now - _streak?.GoodSince >= TimeToRecover || now - _streak?.Last >= TimeToForget)
        {
            _streak = null;
        }
        else if (second.Succeeded > 0 && _streak is { GoodSince: null })
        {
            _streak = _streak with { GoodSince = now };
        }
    }

    /// <param name="Failure">The text of one of the last failures.</param>
    private sealed record Streak(TimeSpan First, TimeSpan Last, int BadSeconds, long Failed, string? Failure)
    {
        /// <summary>The first second with successes after the last bad one.</summary>
        public TimeSpan? GoodSince { get; init; }
    }
}
