using Akka.Event;

namespace KvNode.Membership;

/// <summary>
/// The part of the <see cref="RingGossiper"/> that logs wasted capacity: a copy of every key on every member, or uneven
/// zones. The operator may have chosen that, so it is logged at the start and when it changes, without reminders.
/// </summary>
internal sealed class RingAdvice(ILoggingAdapter log)
{
    private HashRing? _reviewed;
    private string? _imbalance;

    public void Review(HashRing ring)
    {
        // Until the ring holds the number of copies, no command can change it.
        if (ring == _reviewed || ring.State!.Header.Copies is not { Wanted: var copies })
            return;
        var members = ring.Members.Length;
        if (copies == RingCopies.All && members > Math.Max(RingCopies.Usual, _reviewed?.Members.Length ?? 0))
            log.Info(MembershipEvents.CopiesOnAll, members);
        var placement = ring.Next ?? ring;
        var imbalance = RingShares.Overload(placement, copies) ?? RingShares.Unevenness(placement);
        if (imbalance is not null && imbalance != _imbalance)
            log.Warning(MembershipEvents.ZonesUneven, imbalance);
        _reviewed = ring;
        _imbalance = imbalance;
    }
}
