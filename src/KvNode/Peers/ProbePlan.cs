using KvNode.Peers.Health;

namespace KvNode.Peers;

/// <summary>The part of the <see cref="PeerMonitor"/> that holds a <see cref="ProbeSchedule"/> for each peer.</summary>
internal sealed class ProbePlan(PeerSettings settings, PeerTable peers, IRollbackDetector detector)
{
    private readonly Dictionary<Peer, ProbeSchedule> _schedules = [];

    public ProbeSchedule Of(Peer peer) =>
        _schedules.TryGetValue(peer, out var schedule) ? schedule : _schedules[peer] = new(settings);

    public bool IsDue(Peer peer, TimeSpan now) =>
        Of(peer).IsDue(now, peer.Silence, peer.AwaitsProbe, detector.OwnFor(peer.Member.Address));

    /// <inheritdoc cref="Witnesses.ToTell"/>
    public HashSet<RingMember> WitnessesToTell()
    {
        var ring = peers.Ring;
        var zone = ring.ZoneOf(peers.Self.Member);
        var live =
            from peer in peers.Others
            let own = detector.OwnFor(peer.Member.Address)
            where own is not null && peer.State != HealthState.Open
            select new Witnesses.Candidate(
                peer.Member, IsInOwnZone: zone is not null && ring.ZoneOf(peer.Member) == zone,
                IsTold: Of(peer).Reported == own, Of(peer).LastExchange);
        return [.. Witnesses.ToTell(live)];
    }

    /// <summary>Whether no peer needs more than its routine probes.</summary>
    public bool IsSettled(TimeSpan now) => peers.Self.IsIdle && peers.Others.All(peer =>
        peer.IsIdle && Of(peer).IsSettled(now, peer.Silence, detector.OwnFor(peer.Member.Address)));

    /// <summary>The time until the next routine probe.</summary>
    public TimeSpan Rest(TimeSpan now) => peers.Others.Select(peer => Of(peer).Rest(now, peer.Silence))
        .DefaultIfEmpty(ProbeSchedule.IdleInterval(settings)).Min();
}
