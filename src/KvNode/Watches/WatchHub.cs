using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Watches;

/// <summary>
/// Runs all watches of a node. They share one actor so that no mailbox can fill with changes: the next poll begins only
/// when every watch has taken the last one. Without watches it has no timer. Read <see cref="Watch"/> next.
/// </summary>
internal sealed class WatchHub : UntypedActor, IWithTimers
{
    public const string Name = "watches";

    private const string Stopping = "this node is stopping";

    private readonly NodeStatus _status;
    private readonly WatchLimits _limits;
    private readonly ReplicaCalls _calls;
    private readonly QuorumReads _reads;
    private readonly Action<ViewRequest, IActorRef> _startView;
    private readonly Dictionary<WatchRequest, WatchSession> _sessions = new(ReferenceEqualityComparer.Instance);
    private bool _isStopping;

    /// <param name="startView">Starts a request, and sends its reply to the actor.</param>
    public WatchHub(
        NodeContext node, Replication replication, WatchLimits limits, WatchMetrics metrics,
        Action<ViewRequest, IActorRef> startView)
    {
        _startView = startView;
        _status = node.Status;
        Replication = replication;
        _limits = limits;
        Metrics = metrics;
        _calls = new ReplicaCalls(Context, replication);
        _reads = new QuorumReads(Context, replication, node.ClientMemory, node.Limits.WatchReads);
        Memory = new StreamMemory(node.ClientMemory);
        Poller = new WatchPoller(replication, _calls, _reads, limits, metrics, Context.GetLogger());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public Replication Replication { get; }

    public WatchMetrics Metrics { get; }

    public StreamMemory Memory { get; }

    public WatchPoller Poller { get; }

    public RequestParent Ports { get; } = new(Context);

    /// <summary>When the present message was taken.</summary>
    public TimeSpan Now { get; private set; }

    public void Ask(ViewRequest request, Action<ClientReply> then) => _startView(request, new ViewCall(Self, then));

    public void Remove(WatchRequest request)
    {
        _sessions.Remove(request, out var session);
        Poller.Watches.Remove(session!.Watch);
        Metrics.CountOpen(request, -1);
    }

    protected override void OnReceive(object message)
    {
        Now = Context.System.Scheduler.MonotonicClock;
        Poller.FollowRing();
        switch (message)
        {
            case WatchRequest request:
                Open(request);
                break;
            case StreamPort.Asked asked:
                _sessions.GetValueOrDefault(asked.Request)?.Ask(Sender);
                break;
            case CancelWatch cancel:
                _sessions.GetValueOrDefault(cancel.Request)?.Close(last: null);
                break;
            case QuorumReads.OutcomesArrived:
                _reads.TakeOutcomes();
                break;
            case ReplicaAnswer:
                _calls.Complete(Sender, message);
                break;
            case ViewAnswer answer:
                answer.Then(answer.Reply);
                break;
            case Tick:
                _calls.FailOverdue();
                _reads.FailOverdue();
                Poller.Watches.WakeDue(Now);
                if (_sessions.Count > 0 && _status.WhyRefused(_sessions.Keys.First()) is { } reason)
                    EndAll(reason);
                break;
            case NodeStopping:
                _isStopping = true;
                EndAll(Stopping);
                break;
            default:
                Unhandled(message);
                break;
        }

        Proceed(hasIntervalPassed: message is Tick);
    }

    /// <summary>Also runs before a restart, which would forget the clients.</summary>
    protected override void PostStop()
    {
        _calls.Stop();
        _reads.Stop();
        foreach (var session in _sessions.Values.ToList())
            session.Close(_limits.Refusal("this node's watches have stopped"));
    }

    private void Open(WatchRequest request)
    {
        if (_isStopping)
        {
            Sender.Tell(_limits.Refusal(Stopping));
            return;
        }

        var session = new WatchSession(request, Sender, this, _limits);
        _sessions.Add(request, session);
        Poller.Watches.Add(session.Watch);
        Metrics.CountOpen(request, 1);
    }

    private void EndAll(string reason)
    {
        foreach (var (request, session) in _sessions)
        {
            // A poll that does not wait asks for the key's state, so only a read may tell it of no change.
            var hasWaited = _isStopping && request is WatchKey { Wait.Ticks: > 0 };
            session.Watch.End(hasWaited ? new Unchanged() : _limits.Refusal(reason));
        }

        Poller.Watches.WakeAll();
    }

    private void Proceed(bool hasIntervalPassed)
    {
        Poller.Watches.Advance();
        Poller.Reads.Run();
        Poller.ExtraReads.Run();
        _reads.Send();
        Poller.Pages.Run();
        if (_sessions.Count > 0)
            Poller.Poll(hasIntervalPassed);
        else
            Poller.Rest();

        if (_sessions.Count + _calls.Count + _reads.Count == 0)
            Timers.Cancel(Name);
        else if (!Timers.IsTimerActive(Name))
            Timers.StartPeriodicTimer(Name, new Tick(), _limits.Watch.Interval);
    }

    private sealed record Tick;

    private sealed record ViewAnswer(ClientReply Reply, Action<ClientReply> Then);

    internal sealed record NodeStopping;

    /// <summary>A reply does not name its request, so each request has an address of its own.</summary>
    private sealed class ViewCall(IActorRef hub, Action<ClientReply> then) : ReplyRef
    {
        protected override IActorRef Owner => hub;

        protected override void OnMessage(object message, IActorRef? sender) =>
            hub.Tell(new ViewAnswer((ClientReply)message, then), ActorRefs.NoSender);
    }
}
