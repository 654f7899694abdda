using KvMessages.Admin;

namespace KvNode.Repair.Exchange;

/// <summary>
/// How hard a move or a refill works, by what the clients of all nodes feel: additive increase, multiplicative
/// decrease. The slowest pace is that of a repair, so a transfer ends even if requests are slow for other reasons.
/// Settings that the operator has given a number stay fixed.
/// </summary>
internal sealed class Pace(RepairSettings settings)
{
    /// <summary>The entries in flight at full effort.</summary>
    public const int MaxBatch = 2048;

    /// <summary>The bytes in flight at full effort.</summary>
    public const int MaxBatchSize = 2 << 20;

    /// <summary>Clients feel the transfer if more than one request in so many is slow.</summary>
    private const int Tolerance = 100;

    private const double Step = 0.1;

    private readonly Dictionary<RingMember, RequestTally> _last = [];

    /// <summary>The nodes that have answered since the effort was last set, and whether each was idle.</summary>
    private readonly Dictionary<RingMember, bool> _round = [];

    /// <summary>From 0, the slowest pace, to 1.</summary>
    private double _effort;

    /// <summary>The share of the time in which the transfer works.</summary>
    public double Share => settings.FixedTimeShare ?? double.Lerp(settings.TimeShare, 1, _effort);

    /// <summary>The most entries that are copied at once.</summary>
    public int Batch => settings.FixedBatch ?? Between(settings.Batch, MaxBatch);

    /// <summary>The most bytes that are copied at once.</summary>
    public int BatchSize => settings.FixedBatchSize ?? Between(settings.BatchSize, MaxBatchSize);

    /// <summary>Call it at steady intervals.</summary>
    /// <param name="tallies">Of the nodes that have answered since the last call; null for a node that measures no
    /// latencies.</param>
    /// <param name="up">The nodes that must all answer before the effort rises. Over slow links, their answers are
    /// spread over several calls.</param>
    public void Adapt(IReadOnlyList<(RingMember Node, RequestTally? Tally)> tallies, IEnumerable<RingMember> up)
    {
        var isFelt = false;
        foreach (var (node, tally) in tallies)
        {
            var recent = tally is { } total ? Since(node, total) : null;
            isFelt |= tally is null || recent?.Slow * Tolerance > recent?.Requests;
            _round[node] = _round.GetValueOrDefault(node, true) && recent?.Requests == 0;
        }

        if (!isFelt && !up.All(_round.ContainsKey))
            return;
        _effort = isFelt ? _effort / 2 : _round.Values.All(isIdle => isIdle) ? 1 : Math.Min(1, _effort + Step);
        _round.Clear();
    }

    /// <summary>Each step of the effort multiplies by the same factor.</summary>
    private int Between(int min, int max) => (int)Math.Round(min * Math.Pow((double)max / min, _effort));

    /// <returns>Null for the first tally of a node's run.</returns>
    private RequestTally? Since(RingMember node, RequestTally total)
    {
        var isKnown = _last.TryGetValue(node, out var last) && last.Requests <= total.Requests;
        _last[node] = total;
        return isKnown ? new RequestTally(total.Requests - last.Requests, total.Slow - last.Slow) : null;
    }
}
