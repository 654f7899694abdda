namespace KvNode.Requests;

/// <summary>An actor that runs one request, and stops with it.</summary>
internal abstract class SingleCoordinator : UntypedActor, ICoordinator
{
    private readonly IScheduler _scheduler = Context.System.Scheduler;
    private ICancelable? _timer;

    protected SingleCoordinator(ClientRequest request, Replication replication)
    {
        Asks = new ReplicaAsks(Context, replication, request);
        Until = Now + request.Timeout;
    }

    public ReplicaAsks Asks { get; }

    public TimeSpan Until { get; }

    public TimeSpan Now => _scheduler.MonotonicClock;

    IActorRef ICoordinator.Self => Self;

    protected abstract IRunningRequest Request { get; }

    public void Schedule(TimeSpan due, object message) => _timer = _scheduler.TellAt(due, Self, message);

    protected override void PreStart()
    {
        Request.Start();
        StopIfDone();
    }

    protected override void OnReceive(object message)
    {
        if (!Request.Receive(message))
            Unhandled(message);
        StopIfDone();
    }

    protected override void PostStop()
    {
        _timer?.Cancel();
        Request.End();
    }

    private void StopIfDone()
    {
        if (Request.IsDone)
            Context.Stop(Self);
    }
}
