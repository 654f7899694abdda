using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>The actor of one read or write. It carries the request's messages, and stops with it.</summary>
internal sealed class SingleCoordinator : UntypedActor, ICoordinator
{
    private readonly IScheduler _scheduler = Context.System.Scheduler;
    private readonly RunningRequest _running;
    private DueTimes.DueMessage? _timer;

    private SingleCoordinator(RunningRequest running)
    {
        _running = running;
        Asks = new ReplicaAsks(Context, running.Replication, running.Request);
        Until = Now + running.Request.Timeout;
    }

    public ReplicaAsks Asks { get; }

    public TimeSpan Until { get; }

    public TimeSpan Now => _scheduler.MonotonicClock;

    public TimeSpan ReceivedAt => Now;

    IActorRef ICoordinator.Self => Self;

    /// <summary>For one actor, which cannot restart.</summary>
    public static Props Props(RunningRequest running) => Akka.Actor.Props.CreateBy(new Producer(running));

    public void Schedule(TimeSpan due, object message) => _timer = _scheduler.TellAt(due, Self, message);

    protected override void PreStart()
    {
        _running.Start(this);
        StopIfDone();
    }

    protected override void OnReceive(object message)
    {
        if (!_running.Receive(message))
            Unhandled(message);
        StopIfDone();
    }

    protected override void PostStop()
    {
        _timer?.Cancel();
        _running.End();
    }

    private void StopIfDone()
    {
        if (_running.IsDone)
            Context.Stop(Self);
    }

    /// <summary>
    /// Lets go of the request, which holds values: a reference to the actor keeps its props, and a link to a slow peer
    /// keeps that reference after the actor has stopped.
    /// </summary>
    private sealed class Producer(RunningRequest running) : IActorProducer<SingleCoordinator>
    {
        private RunningRequest? _running = running;

        public ActorBase Produce()
        {
            var taken = _running ?? throw new InvalidOperationException("a request cannot run twice");
            _running = null;
            return new SingleCoordinator(taken);
        }
    }
}
