using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>Decides whether one class of requests keeps failing. Times are on a monotonic clock.</summary>
/// <remarks>
/// It counts <i>bad seconds</i>, in which a quarter of the requests fail. A count of requests alone would not do:
/// clients send thousands in one good moment, and few while they wait for timeouts.
/// </remarks>
/// <param name="requests">The name of the class, in the plural.</param>
/// <param name="needsMost">Most requests must fail, instead of a quarter or a third.</param>
internal sealed class FailureHistory(string requests, bool needsMost = false)
{
    /// <summary>Lasts longer than what a crash of a node, a new connection or a stall of a disk costs.</summary>
    private const int BadSecondsToFault = 10;

    /// <summary>Suffice where requests are rare, if a third fails and that takes as long.</summary>
    private const int FewBadSeconds = 3;

    private const int GoodSecondsToRecover = 15;

    private static readonly TimeSpan TimeToFault = TimeSpan.FromSeconds(BadSecondsToFault);

    private readonly OutcomeWindow _window = new();
    private int _goodInRow;

    /// <summary>Null unless the requests keep failing.</summary>
    public Symptom? Symptom { get; private set; }

    /// <summary>The last bad second for which single keys were not to blame.</summary>
    public TimeSpan? FailedAt { get; private set; }

    /// <inheritdoc cref="OutcomeWindow.CommonestFailure"/>
    public string? CommonestFailure => _window.CommonestFailure;

    /// <inheritdoc cref="OutcomeWindow.Add" path="/param"/>
    public void Add(TimeSpan now, OutcomeCounts second, bool blamesRing = false)
    {
        second = _window.Add(now, second, blamesRing);
        if (IsBad(second) && (blamesRing || _window.HaveSeveralKeysFailed))
        {
            FailedAt = now;
            _goodInRow = 0;
        }
        else if (second.Succeeded > 0)
        {
            _goodInRow = Math.Min(_goodInRow + 1, GoodSecondsToRecover);
        }

        Symptom = now - FailedAt <= OutcomeWindow.Length ? Judge() : null;
    }

    private bool IsBad(OutcomeCounts second) => needsMost ? second.HaveMostlyFailed : second.IsBad;

    private Symptom? Judge()
    {
        var total = _window.Total;
        if (_goodInRow == GoodSecondsToRecover && !total.HaveMostlyFailed)
            return null;
        var bad = _window.Seconds.Where(second => IsBad(second.Counts)).Select(second => second.At).ToList();
        var haveManyFailed = needsMost ? total.HaveMostlyFailed : 3 * total.Failed >= total.Count;
        var keepsFailing = bad.Count >= BadSecondsToFault
            || (haveManyFailed && bad.Count >= FewBadSeconds && bad[^1] - bad[0] >= TimeToFault);
        if (!keepsFailing && Symptom is null)
            return null;
        return new Symptom(
            Symptom?.Since ?? bad[0], $"{total.Failed} of {total.Count} recent {requests} failed", CommonestFailure);
    }
}

/// <summary>Something that keeps going wrong, whatever its cause.</summary>
/// <param name="Since">On a monotonic clock.</param>
/// <param name="Detail">What was observed.</param>
/// <param name="Failure">The text of the commonest failure, which may name a key.</param>
internal sealed record Symptom(TimeSpan Since, string Detail, string? Failure = null);
