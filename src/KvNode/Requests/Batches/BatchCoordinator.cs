using KvNode.Peers;
using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// Runs many reads and writes in one actor, with one <see cref="NodeAsk"/> for each node and one timer. Each request
/// has the same core as when it runs alone, and is answered and ended on its own. The requests are those of a client's
/// batch, the reads of watches, or the steps of a transaction, which arrive one by one.
/// </summary>
internal sealed class BatchCoordinator(BatchPlan plan) : UntypedActor
{
    private static readonly TimeSpan Never = TimeSpan.MaxValue;

    private readonly ActorSystem _system = Context.System;
    private readonly IActorRef _self = Context.Self;
    private readonly RequestParent _children = new(Context);
    private readonly Dictionary<Peer, Node> _nodes = [];

    /// <summary>Null once the request has ended.</summary>
    private readonly List<Slot?> _slots = new(plan.Count);

    /// <summary>
    /// When the latest requests were taken. Their deadlines count from here, even if stamping blocks and delays the
    /// requests behind.
    /// </summary>
    private TimeSpan _takenAt;

    private TimeSpan _receivedAt;

    /// <summary>The requests that have ended since the last <see cref="Send"/> without all of their answers.</summary>
    private HashSet<int>? _abandoned;

    private bool _isSendDue;
    private DueTimes.DueMessage? _timer;
    private TimeSpan _timerDue = Never;

    /// <summary>No request has a message scheduled before this.</summary>
    private TimeSpan _nextDue = Never;

    private TimeSpan Now => _system.Scheduler.MonotonicClock;

    protected override void PreStart()
    {
        StartRequests();
        EndTurn();
    }

    protected override void OnReceive(object message)
    {
        _receivedAt = Now;
        switch (message)
        {
            case NodeAsk.Answers answers:
                foreach (var (index, answer) in answers.Items)
                {
                    _slots[index]?.Unanswered -= 1;
                    Advance(index, answer);
                }

                Sender.Tell(new NodeAsk.Ready(), _self);
                break;
            case ToRequest addressed:
                Advance(addressed.Index, addressed.Message);
                break;
            case SendDue:
                Send();
                break;
            case BatchedRequest request:
                plan.Add(request);
                StartRequests();
                break;
            case Close:
                plan.IsClosed = true;
                break;
            case TimerDue timer:
                OnTimer(timer.Due);
                break;
            default:
                Unhandled(message);
                break;
        }

        EndTurn();
    }

    protected override void PostStop()
    {
        _children.Stop();
        _timer?.Cancel();
        for (var index = 0; index < _slots.Count; index++)
            End(index);
    }

    private void StartRequests()
    {
        _takenAt = Now;
        while (_slots.Count < plan.Count)
        {
            _slots.Add(null);
            Advance(_slots.Count - 1, message: null);
        }
    }

    /// <param name="message">Null starts the request.</param>
    private void Advance(int index, object? message)
    {
        try
        {
            if (message is null)
                (_slots[index] = new Slot(this, index, plan.Prepare(index))).StartRequest();
            else if (_slots[index]?.Request.Receive(message) == false)
                Unhandled(message);
            if (_slots[index] is not { Request.IsDone: true })
                return;
        }
        catch (Exception cause)
        {
            Report(cause);
        }

        End(index);
    }

    private void End(int index)
    {
        if (_slots[index]?.Unanswered > 0)
            (_abandoned ??= []).Add(index);
        try
        {
            _slots[index]?.Request.End();
        }
        catch (Exception cause)
        {
            Report(cause);
        }

        _slots[index] = null;
        plan.Release(index);
    }

    /// <summary>As with a single coordinator, a failure is logged and ends only its own request.</summary>
    private void Report(Exception cause) => RequestActors.Of(_system).Report(_self, cause);

    private void OnTimer(TimeSpan due)
    {
        var now = Now is var clock && clock > due ? clock : due;
        _timerDue = Never;
        _nextDue = Never;
        for (var index = 0; index < _slots.Count; index++)
        {
            if (_slots[index] is not { Scheduled: { } scheduled } slot)
                continue;
            if (scheduled.Due > now)
            {
                WakeAt(scheduled.Due);
                continue;
            }

            slot.Scheduled = null;
            Advance(index, scheduled.Message);
        }
    }

    private void WakeAt(TimeSpan due) => _nextDue = due < _nextDue ? due : _nextDue;

    private void Ask(int index, AskArguments ask)
    {
        if (!_nodes.TryGetValue(ask.Peer, out var node))
            _nodes[ask.Peer] = node = new Node(_children.Spawn(NodeAsk.Props(ask.Peer)));
        (node.Unsent ??= []).Add((index, ask));
        SendSoon();
    }

    /// <summary>Lets the messages go first that wait already, so that what they ask shares a parcel.</summary>
    private void SendSoon()
    {
        if (!_isSendDue)
            _self.Tell(new SendDue(), _self);
        _isSendDue = true;
    }

    private void Send()
    {
        foreach (var node in _nodes.Values)
        {
            if (node.Unsent is { } asks)
                node.Actor.Tell(new NodeAsk.Requests(asks), _self);
            node.Unsent = null;
            if (_abandoned is not null)
                node.Actor.Tell(new NodeAsk.Abandoned(_abandoned), _self);
        }

        _abandoned = null;
        _isSendDue = false;
    }

    private void EndTurn()
    {
        if (plan.Open == 0 && plan.IsClosed)
        {
            Context.Stop(_self);
            return;
        }

        if (_abandoned is not null)
            SendSoon();
        if (plan.Open == 0)
        {
            // The timer of an ended read's hedge would wake the batch for nothing.
            _timer?.Cancel();
            _timer = null;
            _timerDue = Never;
            _nextDue = Never;
        }
        else if (_nextDue < _timerDue)
        {
            _timer?.Cancel();
            _timerDue = _nextDue;
            _timer = _system.Scheduler.TellAt(_timerDue, _self, new TimerDue(_timerDue));
        }
    }

    /// <summary>No more requests will come. The coordinator stops once the open ones have ended.</summary>
    internal sealed record Close;

    private sealed record SendDue;

    private sealed record ToRequest(int Index, object Message);

    private sealed record TimerDue(TimeSpan Due);

    private sealed class Node(IActorRef actor)
    {
        public IActorRef Actor => actor;

        public List<(int Index, AskArguments Ask)>? Unsent { get; set; }
    }

    /// <summary>
    /// The coordinator as one request sees it. It is also the parent of the actors that the request starts on a rare
    /// path, such as a <see cref="VersionProbe"/> or a <see cref="KeyTransfer"/>.
    /// </summary>
    private sealed class Slot : ReplyRef, ICoordinator
    {
        private readonly BatchCoordinator _batch;
        private readonly int _index;

        public Slot(BatchCoordinator batch, int index, RunningRequest running)
        {
            _batch = batch;
            _index = index;
            Until = batch._takenAt + running.Request.Timeout;
            Asks = new ReplicaAsks(batch._system, this, running.Replication, running.Request) { AskInBatch = Ask };
            Request = running;
        }

        public RunningRequest Request { get; }

        public (TimeSpan Due, object Message)? Scheduled { get; set; }

        /// <summary>Its replica requests that a <see cref="NodeAsk"/> has yet to answer.</summary>
        public int Unanswered { get; set; }

        public IActorRef Self => this;

        public ReplicaAsks Asks { get; }

        public TimeSpan Until { get; }

        public TimeSpan Now => _batch.Now;

        public TimeSpan ReceivedAt => _batch._receivedAt;

        protected override IActorRef Owner => _batch._self;

        public void StartRequest() => Request.Start(this);

        public void Schedule(TimeSpan due, object message)
        {
            Scheduled = (due, message);
            _batch.WakeAt(due);
        }

        protected override void OnMessage(object message, IActorRef? sender) =>
            _batch._self.Tell(new ToRequest(_index, message), sender);

        private void Ask(AskArguments ask)
        {
            Unanswered++;
            _batch.Ask(_index, ask);
        }
    }
}
