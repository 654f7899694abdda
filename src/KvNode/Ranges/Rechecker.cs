using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// Finds out when an <see cref="SlowSources.IsUnresponsive">unresponsive</see> member can be waited for again, so that
/// no range has to. It keeps one request open at that member, for a page that a range has gone without. A new page
/// that comes in time ends that. So does a failure, since a member that fails keeps no range waiting.
/// </summary>
/// <remarks>
/// Any other page may come from a disk that is still too slow, or from one that hung and has recovered. So the member
/// is then asked for the following keys. Only a range replaces a request that is still open, or one slow region of a
/// disk would keep all of the member's readers busy.
/// </remarks>
/// <param name="timeout">How long a page may take.</param>
internal sealed class Rechecker(SlowSources slow, TimeSpan timeout) : UntypedActor, IWithTimers
{
    public const string Name = "rechecker";

    /// <summary>After this many timeouts without a range, the rechecks end, and the next range waits again.</summary>
    private const int Patience = 30;

    /// <summary>Before the following keys are asked for, so that a disk that is too slow is not kept busy.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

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
                    Begin(wanted);
                break;
            case ReplicaAnswer answer:
                if (_checks.TryGetValue(answer.Replica, out var check) && check.Ask.Equals(Sender))
                    Judge(check, answer);
                break;
            case FollowUp next:
                Ask(_checks[next.Member].Origin, next.Page, isRepeat: false);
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

    private void Begin(Recheck wanted)
    {
        StopAsking(wanted.Member);
        Ask(wanted, (ScanPage)wanted.Ask.Request, isRepeat: !wanted.IsNew);
        Timers.StartSingleTimer(wanted.Member, new Unanswered(wanted.Member), Patience * timeout);
    }

    private void Ask(Recheck origin, ScanPage page, bool isRepeat)
    {
        var request = page with { Deadline = Now + Patience * timeout };
        var ask = Context.ActorOf(ReplicaAsk.Props(new AskArguments(origin.Ask.Peer, request, round: 0, origin.Member)
        {
            // A member that cannot save the ring's version keeps ranges waiting too, however quickly it reads.
            Ring = origin.Ask.Ring,
            Replication = origin.Ask.Replication,
        }));
        _checks[origin.Member] = new Check(origin, page, ask, isRepeat, Due: Now + timeout);
    }

    private void Judge(Check check, ReplicaAnswer answer)
    {
        var member = answer.Replica;
        // A repeated page may be quick only because the first request has read it, however slowly.
        var provesNothing = check.IsRepeat || Now >= check.Due;
        if (answer.Reply is ScannedPage page && provesNothing && slow.IsUnresponsive(member))
            Timers.StartSingleTimer(FollowUp.TimerOf(member), new FollowUp(member, After(check.Page, page)), Pause);
        else
            End(member);
    }

    /// <summary>It goes on beyond the range's end. After the last key of all, the same page has to do.</summary>
    private static ScanPage After(ScanPage asked, ScannedPage answer) => (answer.Next, asked.End) switch
    {
        ({ } next, _) => asked with { Start = next, AfterStart = true },
        (null, { } end) => asked with { Start = end, AfterStart = false, End = null, ScanFilter = null },
        _ => asked,
    };

    private void End(int member)
    {
        slow.ForgetUnresponsive(member);
        StopAsking(member);
    }

    private void StopAsking(int member)
    {
        Timers.Cancel(member);
        Timers.Cancel(FollowUp.TimerOf(member));
        if (_checks.Remove(member, out var check))
            Context.Stop(check.Ask);
    }

    /// <summary>A range has gone without this page of an unresponsive member.</summary>
    /// <param name="IsNew">The member was not asked for the page.</param>
    internal sealed record Recheck(AskArguments Ask, bool IsNew)
    {
        public int Member => Ask.Peer.Member.Ordinal;
    }

    /// <summary>The latest request to a member.</summary>
    /// <param name="IsRepeat">Its page was asked for before.</param>
    private sealed record Check(Recheck Origin, ScanPage Page, IActorRef Ask, bool IsRepeat, TimeSpan Due);

    private sealed record FollowUp(int Member, ScanPage Page)
    {
        public static object TimerOf(int member) => (nameof(FollowUp), member);
    }

    private sealed record Unanswered(int Member);
}
