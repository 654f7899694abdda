using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;

namespace KvNode.Membership;

/// <summary>
/// The part of the <see cref="RingGossiper"/> that logs conflicts with the ring, such as a setting that differs from
/// the ring's value. It logs each when it is new, and then once per <c>kv.ring.remind-interval</c>.
/// </summary>
/// <param name="defaultFrom">This node's <c>kv.replication.default-from</c>.</param>
internal sealed class RingWarnings(NodeContext node, TimeSpan remindInterval, int defaultFrom, ILoggingAdapter log)
{
    private readonly Dictionary<(string Event, string Node), (string Finding, long At)> _logged = [];

    /// <summary>Why this node must not serve; null = it may.</summary>
    public string? WhyApart { get; private set; }

    /// <param name="reason">Why the ring keeps the node from serving; null when it does not.</param>
    public static void SetApart(NodeStatus status, string? reason) =>
        status.Set("ring", reason is null ? null : new Refusal(reason));

    /// <summary>Updates whether the node may serve.</summary>
    public void ReportApart(string? reason)
    {
        var previous = WhyApart;
        WhyApart = reason;
        if (reason != previous)
            SetApart(node.Status, reason);
        if (IsDue(MembershipEvents.RingApart, "", reason))
            log.Error(MembershipEvents.RingApart, reason);
        else if (reason is null && previous is not null)
            log.Info(MembershipEvents.RingShared);
    }

    /// <param name="wait">See <see cref="Founding.WhyWaiting"/>.</param>
    public void ReportFounding(string? wait)
    {
        if (IsDue(MembershipEvents.AwaitsFounding, "", wait))
            log.Info(MembershipEvents.AwaitsFounding, wait);
    }

    /// <summary>Reports a peer that has just turned out to have another ring.</summary>
    public void ReportForeign(string peer, RingState own, RingState other)
    {
        if (own.Find(peer) is { Status: RingStatus.Joining })
            log.Info(MembershipEvents.JoinerHasRing, peer);
        // The warning says to reset the other node, which is bad advice if this node has the wrong ring.
        else if (WhyApart is null)
            log.Warning(MembershipEvents.RingIsOther, peer, own.WhyForeign(other), peer);
    }

    /// <summary>The ring in a peer's news; null, with a warning, if it is unreadable.</summary>
    public RingState? ReadOrReport(RingNews news)
    {
        try
        {
            return RingText.Read(news.State);
        }
        catch (FormatException e)
        {
            log.Warning(MembershipEvents.RingUnreadable, news.Node, e.Message);
            return null;
        }
    }

    public void CheckOwnCopies(RingState ring)
    {
        var held = ring.Header.Copies is { Wanted: var wanted } && wanted != defaultFrom
            ? RingCopies.TextOf(wanted)
            : null;
        var configured = RingCopies.TextOf(defaultFrom);
        if (IsDue(MembershipEvents.CopiesConfiguredOtherwise, "", held))
            log.Warning(MembershipEvents.CopiesConfiguredOtherwise, configured, held, configured);
    }

    /// <param name="configured">This node's <c>kv.node.zone</c>.</param>
    public void CheckOwnZone(RingState ring, string self, string? configured)
    {
        var wait = RingZones.WhyWaiting(ring, self, configured);
        if (IsDue(MembershipEvents.JoinAwaitsZone, "", wait))
            log.Warning(MembershipEvents.JoinAwaitsZone, wait);

        // A ring without an identity may yet apply the zones by itself.
        var wanted = RingZones.WantedOf(ring, self);
        var differs = wanted != configured && ring.Identity != 0
            && ring.Find(self) is { IsMember: true, IsDead: false };
        var applied = wanted is null ? "no zone" : $"zone {wanted}";
        if (IsDue(MembershipEvents.ZoneConfiguredOtherwise, "", differs ? applied : null))
            log.Warning(MembershipEvents.ZoneConfiguredOtherwise, configured ?? RingSettings.NoZone, applied);
    }

    /// <summary>Until the ring holds the number of copies, each node follows its own configuration.</summary>
    public void CheckCopiesOf(RingMessage peer, RingState ring)
    {
        var its = ring.Header.Copies is null && peer.DefaultFrom > 0 && peer.DefaultFrom != defaultFrom
            ? RingCopies.TextOf(peer.DefaultFrom)
            : null;
        if (IsDue(MembershipEvents.CopiesDiffer, peer.Node, its))
            log.Warning(MembershipEvents.CopiesDiffer, its, peer.Node, RingCopies.TextOf(defaultFrom));
    }

    /// <param name="refusal">Worded to follow the peer's name; null if the peer is admitted.</param>
    public void ReportRefused(string peer, string? refusal)
    {
        if (IsDue(MembershipEvents.PeerRefused, peer, refusal))
            log.Warning(MembershipEvents.PeerRefused, peer, refusal);
    }

    /// <param name="finding">Null = nothing is wrong any more.</param>
    private bool IsDue(string logEvent, string peer, string? finding)
    {
        if (finding is null)
        {
            _logged.Remove((logEvent, peer));
            return false;
        }

        if (_logged.TryGetValue((logEvent, peer), out var logged) && logged.Finding == finding
            && node.Time.GetElapsedTime(logged.At) < remindInterval)
            return false;
        _logged[(logEvent, peer)] = (finding, node.Time.GetTimestamp());
        return true;
    }
}
