using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>Judges one peer by its absences, and by the requests sent there. Times are on a monotonic clock.</summary>
internal sealed class PeerHistory
{
    /// <summary>A broken connection is replaced sooner.</summary>
    private static readonly TimeSpan AwayAfter = TimeSpan.FromSeconds(1.5);

    /// <summary>Longer than it takes to replace a connection that hangs.</summary>
    private static readonly TimeSpan Lately = TimeSpan.FromSeconds(15);

    private readonly AbsenceHistory _absences = new();
    private FailureHistory _reads = new("reads");
    private FailureHistory _writes = new("writes");
    private Second _last;
    private TimeSpan? _lostAt;

    public Symptom? Flapping => _absences.Symptom;

    public Symptom? Failing => _writes.Symptom ?? _reads.Symptom;

    /// <summary>Whether the peer has recently been lost or failed requests, which no client brings about.</summary>
    public bool IsTroubled(TimeSpan now) =>
        now - _lostAt < Lately || now - _reads.FailedAt < Lately || now - _writes.FailedAt < Lately;

    /// <param name="hasHeavyLoad">Clients ask so much of this node that they may have caused the failures.</param>
    public void Add(TimeSpan now, Second second, bool hasHeavyLoad)
    {
        var wasKnown = _last.Runs > 0;
        var hasRestarted = wasKnown && second.Runs != _last.Runs;
        _absences.Add(now, isAway: wasKnown && second.IsDown && second.Silence >= AwayAfter, hasRestarted);
        if (hasRestarted)
            _lostAt = null;
        else if (wasKnown && (second.IsDown || second.Breaks != _last.Breaks))
            _lostAt = now;
        _last = second;

        if (hasRestarted || second.AnnouncesCause)
        {
            _reads = new("reads");
            _writes = new("writes");
            return;
        }

        _reads.Add(now, hasHeavyLoad ? second.Reads.WithoutFailures() : second.Reads);
        _writes.Add(now, hasHeavyLoad ? second.Writes.WithoutFailures() : second.Writes);
    }

    /// <summary>What this node knows of the peer at the end of a second.</summary>
    /// <param name="Runs">How many of its runs were heard so far.</param>
    /// <param name="Breaks">Grows whenever the peer is lost, however briefly.</param>
    /// <param name="AnnouncesCause">It reports a fault that explains its failures, and will report the end.</param>
    internal readonly record struct Second(
        int Runs, int Breaks, bool IsDown, TimeSpan Silence, bool AnnouncesCause,
        OutcomeCounts Reads, OutcomeCounts Writes);
}
