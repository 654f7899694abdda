using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>
/// Decides when one peer is probed, and when its silence means that it is down. Any answer is a sign of life, so a
/// healthy peer needs few probes, and none while its own probes <see cref="ProbeEcho">count as answers</see>.
/// </summary>
/// <remarks>Times are on a monotonic clock. <c>silence</c> is the time since the peer last answered anything.</remarks>
internal sealed class ProbeSchedule(PeerSettings settings)
{
    private TimeSpan? _firstUnanswered;
    private bool _isPeerProbing;

    /// <summary>When a probe was last sent, or one of the peer's was taken in its place.</summary>
    public TimeSpan? LastExchange { get; private set; }

    /// <summary>What the last probe has told the peer of this node's commits.</summary>
    public FolderProgress? Reported { get; private set; }

    /// <summary>The time between two probes of an idle peer: whole probe intervals, until it counts as quiet.</summary>
    public static TimeSpan IdleInterval(PeerSettings settings) =>
        settings.ProbeInterval * (Math.Floor(QuietAfter(settings) / settings.ProbeInterval) + 1);

    /// <summary>Whether the peer has been heard since its probes, and knows of this run and incarnation.</summary>
    public bool IsSettled(TimeSpan now, TimeSpan silence, FolderProgress? progress) =>
        LastExchange is not null && Unanswered(now, silence) is null && !IsNewRun(progress);

    /// <param name="progress">
    /// What a probe would tell the peer. A new run is told to every peer at once; a commit only by
    /// <see cref="CommitReports"/>.
    /// </param>
    public bool IsDue(TimeSpan now, TimeSpan silence, bool awaitsProbe, FolderProgress? progress) =>
        awaitsProbe || UntilRoutine(now, silence) <= TimeSpan.Zero || IsNewRun(progress);

    /// <summary>Whether a probe now would only repeat a recent one, which has not put an end to the doubt.</summary>
    public bool WouldRepeat(TimeSpan now, TimeSpan silence, bool awaitsProbe, FolderProgress? progress) =>
        (awaitsProbe || Unanswered(now, silence) is not null)
        && now - LastExchange < settings.SilentAfter / 2 && !IsNewRun(progress);

    /// <summary>How long an idle node need not look at this peer, in whole probe intervals.</summary>
    public TimeSpan Rest(TimeSpan now, TimeSpan silence) => Unanswered(now, silence) is null
        ? settings.ProbeInterval * Math.Max(1, Math.Ceiling(UntilRoutine(now, silence) / settings.ProbeInterval))
        : IdleInterval(settings);

    public void Sent(TimeSpan now, TimeSpan silence, FolderProgress? progress)
    {
        if (Unanswered(now, silence) is null)
            _firstUnanswered = now;
        LastExchange = now;
        Reported = progress;
        _isPeerProbing = false;
    }

    /// <summary>A probe by the peer has told all that an answer would.</summary>
    public void Echoed(TimeSpan now) => (LastExchange, _isPeerProbing) = (now, true);

    /// <summary>Leaves the next routine probe to the peer, unless that is late.</summary>
    public void GiveWay() => _isPeerProbing = true;

    /// <summary>A peer that was not asked, because this node was paused, gets time to answer first.</summary>
    public bool IsSilent(TimeSpan now, TimeSpan silence) =>
        silence > settings.SilentAfter && Unanswered(now, silence) >= settings.SilentAfter / 2;

    private static TimeSpan QuietAfter(PeerSettings settings) => settings.SilentAfter / 3;

    private TimeSpan UntilRoutine(TimeSpan now, TimeSpan silence)
    {
        if (LastExchange is not { } last)
            return TimeSpan.Zero;
        // The side that was probed last waits one poll longer, so the other keeps its turn.
        var untilQuiet = QuietAfter(settings) + (_isPeerProbing ? settings.ProbeInterval : TimeSpan.Zero) - silence;
        // Only a probe reads the peer's clock.
        var untilClock = (settings.SilentAfter / 2) - (now - last);
        return untilQuiet < untilClock ? untilQuiet : untilClock;
    }

    private bool IsNewRun(FolderProgress? progress) =>
        progress?.Incarnation != Reported?.Incarnation || progress?.Run != Reported?.Run;

    /// <returns>Null if the peer has been heard since its probes.</returns>
    private TimeSpan? Unanswered(TimeSpan now, TimeSpan silence) =>
        now - _firstUnanswered is { } waited && waited <= silence ? waited : null;
}
