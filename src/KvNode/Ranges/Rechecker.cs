using KvNode.Peers;
using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// Finds out when an <see cref="SlowSources.IsUnresponsive">unresponsive</see> member can be waited for again, so that
/// no range has to. It keeps one request for a page open at that member, and renews the request after each timeout.
/// Any answer ends that: a failure too, since a member that fails keeps no range waiting.
/// </summary>
/// <param name="timeout">How long a page may take.</param>
internal sealed class Rechecker(SlowSources slow, TimeSpan timeout) : UntypedActor, IWithTimers
{
    public const string Name = "rechecker";

    private readonly Dictionary<int, Check> _checks = [];

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(SlowSources slow, TimeSpan timeout) =>
        Akka.Actor.Props.Create(() => new Rechecker(slow, timeout));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Recheck wanted:
                Take(wanted);
                break;
            case Due due when slow.IsUnresponsive(due.Member) && _checks[due.Member].Next is { IsInRing: true } next:
                Ask(next);
                break;
            case Due due:
                End(due.Member);
                break;
            case ReplicaAnswer answer:
                End(answer.Replica);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Also runs before a restart. A member that nobody rechecks would be left out for good.</summary>
    protected override void PostStop() => slow.ForgetUnresponsive();

    /// <summary>
    /// A page that was asked for before may come from a cache, although the disk is still too slow. So a new page
    /// replaces it at once.
    /// </summary>
    private void Take(Recheck wanted)
    {
        if (!slow.IsUnresponsive(wanted.Member))
            return;
        if (!_checks.TryGetValue(wanted.Member, out var check) || (check.IsRepeat && wanted.IsNew))
            Ask(wanted);
        else if (wanted.IsNew)
            _checks[wanted.Member] = check with { Next = wanted };
    }

    private void Ask(Recheck wanted)
    {
        StopAsking(wanted.Member);
        var page = wanted.Page with { Deadline = Context.System.Scheduler.MonotonicClock + timeout };
        var ask = Context.ActorOf(ReplicaAsk.Props(new AskArguments(wanted.Peer, page, round: 0, wanted.Member)));
        _checks[wanted.Member] = new Check(ask, IsRepeat: !wanted.IsNew, Next: wanted with { IsNew = false });
        Timers.StartSingleTimer(wanted.Member, new Due(wanted.Member), timeout);
    }

    private void End(int member)
    {
        slow.ForgetUnresponsive(member);
        StopAsking(member);
    }

    private void StopAsking(int member)
    {
        Timers.Cancel(member);
        if (_checks.Remove(member, out var check))
            Context.Stop(check.Ask);
    }

    /// <summary>A range has gone without this page of an unresponsive member.</summary>
    /// <param name="IsNew">The member was not asked for the page.</param>
    internal sealed record Recheck(PeerTable Peers, Peer Peer, ScanPage Page, bool IsNew)
    {
        public int Member => Peer.Member.Ordinal;

        public bool IsInRing => Peer == Peers.Self || Peers.Others.Contains(Peer);
    }

    /// <param name="IsRepeat">The open request is for a page that was asked for before.</param>
    private sealed record Check(IActorRef Ask, bool IsRepeat, Recheck Next);

    private sealed record Due(int Member);
}
