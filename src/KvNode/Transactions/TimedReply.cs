using Akka.Actor;
using KvNode.Requests;

namespace KvNode.Transactions;

/// <summary>Passes on one message, or <see cref="Deadline"/> if none comes in time. Thread-safe.</summary>
internal sealed class TimedReply : MinimalActorRef
{
    private readonly IInternalActorRef _guardian;
    private readonly RequestTimer _timer;
    private Action<object>? _then;

    public TimedReply(ActorSystem system, TimeSpan timeout, Action<object> then)
    {
        (_guardian, _then) = (((ExtendedActorSystem)system).Guardian, then);
        _timer = new RequestTimer(system.Scheduler, timeout, this, Deadline.Passed);
    }

    public override ActorPath Path => _guardian.Path;

    public override IActorRefProvider Provider => _guardian.Provider;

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

    protected override void TellInternal(object message, IActorRef? sender) => TryAnswer(message);
}
