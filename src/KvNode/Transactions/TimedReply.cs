using KvNode.Requests;

namespace KvNode.Transactions;

/// <summary>Passes on one message, or <see cref="Deadline"/> if none comes in time. Thread-safe.</summary>
internal sealed class TimedReply : ReplyRef
{
    private readonly IActorRef _guardian;
    private readonly ICancelable _timer;
    private Action<object>? _then;

    public TimedReply(ActorSystem system, TimeSpan timeout, Action<object> then)
    {
        _guardian = ((ExtendedActorSystem)system).Guardian;
        _then = then;
        _timer = system.Scheduler.ScheduleTellOnceCancelable(timeout, this, Deadline.Passed, ActorRefs.NoSender);
    }

    protected override IActorRef Owner => _guardian;

    /// <returns>False if it has had its message.</returns>
    public bool TryAnswer(object message)
    {
        if (Interlocked.Exchange(ref _then, null) is not { } then)
            return false;
        if (message is not Deadline)
            _timer.Cancel();
        then(message);
        return true;
    }

    protected override void OnMessage(object message, IActorRef? sender) => TryAnswer(message);
}
