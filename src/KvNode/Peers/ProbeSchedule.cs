using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>
/// Decides when one peer is probed, and when its silence means that it is down. Any answer is a sign of life, so a
/// healthy peer needs few probes.
/// </summary>
/// <remarks>Times are on a steady clock. <c>silence</c> is the time since the peer last answered anything.</remarks>
internal sealed class ProbeSchedule(PeerSettings settings)
{
    private TimeSpan? _lastProbe;
    private TimeSpan? _firstUnanswered;
    private FolderProgress? _reported;

    /// <summary>The time between two probes of an idle peer: whole probe intervals, until it counts as quiet.</summary>
    public static TimeSpan IdleInterval(PeerSettings settings) =>
        settings.ProbeInterval * (Math.Floor(QuietAfter(settings) / settings.ProbeInterval) + 1);

    /// <summary>Whether the peer has been heard since its probes, and knows this progress.</summary>
    public bool IsSettled(TimeSpan now, TimeSpan silence, FolderProgress? progress) =>
        _lastProbe is not null && Unanswered(now, silence) is null && progress == _reported;

    /// <param name="progress">What a probe would tell the peer of this node's commits.</param>
    public bool IsDue(TimeSpan now, TimeSpan silence, bool awaitsProbe, FolderProgress? progress)
    {
        var isQuiet = silence >= QuietAfter(settings);
        // Only a probe reads the peer's clock.
        var isClockDue = _lastProbe is not { } last || now - last >= settings.SilentAfter / 2;
        return awaitsProbe || isQuiet || isClockDue || progress != _reported;
    }

    public void Sent(TimeSpan now, TimeSpan silence, FolderProgress? progress)
    {
        if (Unanswered(now, silence) is null)
            _firstUnanswered = now;
        (_lastProbe, _reported) = (now, progress);
    }

    /// <summary>A peer that was not asked, because this node was paused, gets time to answer first.</summary>
    public bool IsSilent(TimeSpan now, TimeSpan silence) =>
        silence > settings.SilentAfter && Unanswered(now, silence) >= settings.SilentAfter / 2;

    private static TimeSpan QuietAfter(PeerSettings settings) => settings.SilentAfter / 3;

    /// <returns>Null if the peer has been heard since its probes.</returns>
    private TimeSpan? Unanswered(TimeSpan now, TimeSpan silence) =>
        now - _firstUnanswered is { } waited && waited <= silence ? waited : null;
}
