using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// Finds out when an <see cref="SlowSources.IsUnresponsive">unresponsive</see> member can be waited for again, so that
/// no range has to. It keeps one request open at that member, for a page that a range has gone without. Any answer
/// ends that: a failure too, since a member that fails keeps no range waiting. It never renews a request by itself,
/// or one slow region of a disk would keep all of the member's readers busy.
/// </summary>
/// <param name="timeout">How long a page may take.</param>
internal sealed class Rechecker(SlowSources slow, TimeSpan timeout) : UntypedActor, IWithTimers
{
    public const string Name = "rechecker";

    /// <summary>A request stays open for this many timeouts. Then the next range tries the member again.</summary>
    private const int Patience = 30;

    private readonly Dictionary<int, Check> _checks = [];

    public ITimerScheduler Timers { get; set; } = null!;

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    public static Props Props(SlowSources slow, TimeSpan timeout) =>
        Akka.Actor.Props.Create(() => new Rechecker(slow, timeout));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Recheck wanted:
                if (slow.IsUnresponsive(wanted.Member) && IsWorthAsking(wanted))
                    Ask(wanted);
                break;
            case ReplicaAnswer answer:
                End(answer.Replica);
                break;
            case Unanswered unanswered:
                End(unanswered.Member);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Also runs before a restart. A member that nobody rechecks would be left out for good.</summary>
    protected override void PostStop() => slow.ForgetUnresponsive();

    /// <summary>
    /// A new page replaces a request that is overdue, so a disk that stays too slow delays no running listing again.
    /// It also replaces a page that was asked for before, which may come from a cache.
    /// </summary>
    private bool IsWorthAsking(Recheck wanted) =>
        !_checks.TryGetValue(wanted.Member, out var open) || Now >= open.Due || (open.IsRepeat && wanted.IsNew);

    private void Ask(Recheck wanted)
    {
        StopAsking(wanted.Member);
        var page = wanted.Ask.Request with { Deadline = Now + Patience * timeout };
        var ask = Context.ActorOf(ReplicaAsk.Props(new AskArguments(wanted.Ask.Peer, page, round: 0, wanted.Member)
        {
            // A member that cannot save the ring's version keeps ranges waiting too, however quickly it reads.
            Ring = wanted.Ask.Ring,
            Replication = wanted.Ask.Replication,
        }));
        _checks[wanted.Member] = new Check(ask, IsRepeat: !wanted.IsNew, Due: Now + timeout);
        Timers.StartSingleTimer(wanted.Member, new Unanswered(wanted.Member), Patience * timeout);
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
    internal sealed record Recheck(AskArguments Ask, bool IsNew)
    {
        public int Member => Ask.Peer.Member.Ordinal;
    }

    /// <param name="IsRepeat">The open request is for a page that was asked for before.</param>
    private sealed record Check(IActorRef Ask, bool IsRepeat, TimeSpan Due);

    private sealed record Unanswered(int Member);
}
