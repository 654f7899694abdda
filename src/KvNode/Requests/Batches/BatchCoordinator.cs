using Akka.Actor;
using KvNode.Peers;

namespace KvNode.Requests;

/// <summary>
/// Runs many reads and writes in one actor, with one <see cref="NodeAsk"/> for each node and one timer. Each request
/// has the same core as when it runs alone, and is answered and ended on its own.
/// </summary>
internal sealed class BatchCoordinator(BatchPlan plan) : UntypedActor
{
    private static readonly TimeSpan Never = TimeSpan.MaxValue;

    private readonly ActorSystem _system = Context.System;
    private readonly IActorRef _self = Context.Self;
    private readonly RequestParent _children = new(Context);
    private readonly Dictionary<Peer, Node> _nodes = [];

    /// <summary>Null once the request has ended.</summary>
    private readonly Slot?[] _slots = new Slot?[plan.Count];

    private RequestTimer? _timer;
    private TimeSpan _timerDue = Never;

    /// <summary>No request has a message scheduled before this.</summary>
    private TimeSpan _nextDue = Never;

    private TimeSpan Now => _system.Scheduler.MonotonicClock;

    protected override void PreStart()
    {
        // Stamping may block, which must not postpone the deadlines of the requests behind.
        var startedAt = Now;
        for (var index = 0; index < _slots.Length; index++)
        {
            _slots[index] = new Slot(this, plan, index, startedAt);
            Advance(index, message: null);
        }

        EndTurn();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case NodeAsk.Answers answers:
                foreach (var (index, answer) in answers.Items)
                    Advance(index, answer);
                Sender.Tell(NodeAsk.Ready.Instance, _self);
                break;
            case ToRequest addressed:
                Advance(addressed.Index, addressed.Message);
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
        foreach (var slot in _slots)
            slot?.Request.End();
    }

    /// <param name="message">Null starts the request.</param>
    private void Advance(int index, object? message)
    {
        if (_slots[index] is not { Request: var request })
            return;
        try
        {
            if (message is null)
                request.Start();
            else if (!request.Receive(message))
                Unhandled(message);
            if (!request.IsDone)
                return;
        }
        catch (Exception cause)
        {
            // As a supervisor does with a single coordinator: log the failure, and end only that request.
            RequestActors.Of(_system).Report(_self, cause);
        }

        _slots[index] = null;
        request.End();
        plan.Release(index);
    }

    private void OnTimer(TimeSpan due)
    {
        var now = Now is var clock && clock > due ? clock : due;
        (_timerDue, _nextDue) = (Never, Never);
        for (var index = 0; index < _slots.Length; index++)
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
            _nodes[ask.Peer] = node = new Node(_children.Spawn(NodeAsk.Props(ask.Peer, plan.Shared)));
        (node.Unsent ??= new(plan.Open)).Add((index, ask));
    }

    /// <summary>Sends each node what the requests have asked in this turn, so that it shares a parcel.</summary>
    private void EndTurn()
    {
        foreach (var node in _nodes.Values)
        {
            if (node.Unsent is { } asks)
                node.Actor.Tell(new NodeAsk.Requests(asks), _self);
            node.Unsent = null;
        }

        if (plan.Open == 0)
        {
            Context.Stop(_self);
        }
        else if (_nextDue < _timerDue)
        {
            _timer?.Cancel();
            _timerDue = _nextDue;
            _timer = RequestTimer.At(_system.Scheduler, _timerDue, _self, new TimerDue(_timerDue));
        }
    }

    private sealed record ToRequest(int Index, object Message) : INoSerializationVerificationNeeded;

    private sealed record TimerDue(TimeSpan Due) : INoSerializationVerificationNeeded;

    private sealed class Node(IActorRef actor)
    {
        public IActorRef Actor => actor;

        public List<(int Index, AskArguments Ask)>? Unsent { get; set; }
    }

    /// <summary>
    /// The coordinator as one request sees it. It is also the parent of the actors that the request starts on a rare
    /// path, such as a <see cref="VersionProbe"/> or a <see cref="KeyHandover"/>.
    /// </summary>
    private sealed class Slot : MinimalActorRef, ICoordinator
    {
        private readonly BatchCoordinator _batch;
        private readonly int _index;

        public Slot(BatchCoordinator batch, BatchPlan plan, int index, TimeSpan startedAt)
        {
            var request = plan.RequestAt(index);
            (_batch, _index, Until) = (batch, index, startedAt + request.Timeout);
            Asks = new ReplicaAsks(batch._system, this, plan.Shared, request) { AskInBatch = Ask };
            Request = plan.Prepare(index, this);
        }

        public IRunningRequest Request { get; }

        public (TimeSpan Due, object Message)? Scheduled { get; set; }

        public IActorRef Self => this;

        public ReplicaAsks Asks { get; }

        public TimeSpan Until { get; }

        public TimeSpan Now => _batch.Now;

        public override ActorPath Path => _batch._self.Path;

        public override IActorRefProvider Provider => ((IInternalActorRef)_batch._self).Provider;

        public void Schedule(TimeSpan due, object message)
        {
            Scheduled = (due, message);
            _batch.WakeAt(due);
        }

        protected override void TellInternal(object message, IActorRef? sender) =>
            _batch._self.Tell(new ToRequest(_index, message), sender);

        private void Ask(AskArguments ask) => _batch.Ask(_index, ask);
    }
}
