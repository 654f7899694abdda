using Akka.Actor;
using KvMessages.Replica;
using KvNode.Peers.Health;
using KvNode.Requests;

namespace KvNode.Hints;

/// <summary>
/// One delivery of hints to one peer: batch after batch, at a pace that leaves room for requests of clients, until
/// nothing is left or nothing gets through. The peer's replicas take a hint as the write-back of a read: that may have
/// returned it.
/// </summary>
internal sealed class HintDelivery : UntypedActor
{
    private readonly HintDeliveryPlan _plan;
    private readonly List<Hint> _failed = [];
    private readonly HashSet<int> _unanswered = [];
    private HintPace _pace;
    private HintPage _page = HintPage.Empty;
    private int _batch;
    private long _beganAt;
    private int _delivered;
    private string? _fault;
    private ICancelable? _timer;

    internal HintDelivery(HintDeliveryPlan plan)
    {
        _plan = plan;
        var settings = plan.Settings;
        var limits = new HintPaceLimits(settings.MinRate, settings.MaxRate, settings.SlowBatch);
        _pace = plan.IsUrgent ? HintPace.Fastest(limits) : HintPace.Start(limits);
    }

    public static Props Props(HintDeliveryPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart() => AskForPage();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case HintPage { IsEmpty: true }:
                End(null);
                break;
            case HintPage page:
                Begin(page);
                break;
            case Status.Failure failure:
                End(failure.Cause.Message);
                break;
            case ReplicaAnswer answer when answer.Round == _batch:
                Count(answer);
                break;
            case BatchTimedOut timedOut when timedOut.Batch == _batch && _unanswered.Count > 0:
                GiveUp();
                break;
            case BatchTimedOut or ReplicaAnswer:
                break;
            case NextBatch:
                AskForPage();
                break;
            case Hurry:
                _pace = HintPace.Fastest(_pace.Limits);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _timer?.Cancel();

    /// <summary>A peer that has yet to show that it is quick enough takes one question at a time.</summary>
    private void AskForPage()
    {
        var count = _plan.Peer.State == HealthState.Closed ? _plan.Settings.Batch : 1;
        _plan.Store.Tell(new ReadHints(_plan.Peer.Member.Address, count, _plan.Settings.BatchSize), Self);
    }

    private void Begin(HintPage page)
    {
        _page = page;
        _batch++;
        _beganAt = _plan.Time.GetTimestamp();
        if (page.Hints.Count == 0)
        {
            Settle();
            AskForPage();
            return;
        }

        _timer = Context.System.Scheduler.ScheduleTellOnceCancelable(
            _plan.Patience, Self, new BatchTimedOut(_batch), Self);
        var deadline = Context.System.Scheduler.MonotonicClock + _plan.Patience;
        for (var i = 0; i < page.Hints.Count; i++)
        {
            _unanswered.Add(i);
            var request = new WriteReplica(_plan.Timed(page.Hints[i].Entry), IsWriteBack: true) { Deadline = deadline };
            Context.ActorOf(ReplicaAsk.Props(new ReplicaQuestion(_plan.Peer, request, _batch, i)));
        }
    }

    private void Count(ReplicaAnswer answer)
    {
        _unanswered.Remove(answer.Replica);
        if (answer.Reply is ReplicaFailed or NotAsked)
        {
            _fault = (answer.Reply as ReplicaFailed)?.Reason ?? ((NotAsked)answer.Reply).Reason;
            _failed.Add(_page.Hints[answer.Replica]);
        }

        if (_unanswered.Count == 0)
            EndBatch();
    }

    private void EndBatch()
    {
        _timer?.Cancel();
        var count = _page.Hints.Count;
        var took = _plan.Time.GetElapsedTime(_beganAt);
        _pace = _pace.After(count, took, _failed.Count > 0);
        if (_failed.Count == count)
        {
            // A peer that is gone gets them in their order when it is back. One that refuses them gets others first.
            if (_plan.Peer.State != HealthState.Open)
                Settle();
            End(_fault);
            return;
        }

        Settle();
        var pause = _pace.Until(count) - took;
        if (pause > TimeSpan.Zero)
            _timer = Context.System.Scheduler.ScheduleTellOnceCancelable(pause, Self, NextBatch.Instance, Self);
        else
            AskForPage();
    }

    private void GiveUp()
    {
        _failed.AddRange(_unanswered.Order().Select(i => _page.Hints[i]));
        Settle();
        End($"no answer within {_plan.Patience.TotalMilliseconds} ms");
    }

    private void Settle()
    {
        _delivered += _page.Hints.Count - _failed.Count;
        _plan.Store.Tell(new SettleHints(_plan.Peer.Member.Address, _page, [.. _failed]), Self);
        _failed.Clear();
    }

    private void End(string? fault)
    {
        Context.Parent.Tell(new DeliveryEnded(_plan.Peer, _delivered, fault), Self);
        Context.Stop(Self);
    }

    private sealed record BatchTimedOut(int Batch) : INoSerializationVerificationNeeded;

    private sealed record NextBatch : INoSerializationVerificationNeeded
    {
        public static readonly NextBatch Instance = new();
    }
}
