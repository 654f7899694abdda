using KvNode.Peers;
using KvNode.Peers.Health;
using KvNode.Requests;

namespace KvNode.Hints;

/// <summary>
/// One delivery of hints to one peer: batch after batch, at a pace that leaves room for client requests, until nothing
/// is left or nothing gets through. Hints are sent as write-backs, because a read may already have returned them.
/// </summary>
/// <param name="store">The <see cref="HintStore"/>.</param>
/// <param name="isUrgent">Starts at the highest rate, because a node is waiting for the delivery.</param>
internal sealed class HintDelivery(
    Replication replication, HintSettings settings, Peer peer, IActorRef store, bool isUrgent)
    : UntypedActor, IWithTimers
{
    private readonly RequestParent _asks = new(Context);
    private readonly List<Hint> _failed = [];
    private readonly HashSet<int> _unanswered = [];
    private HintPace _pace = isUrgent ? HintPace.Fastest(LimitsOf(settings)) : HintPace.Start(LimitsOf(settings));
    private HintPage _page = HintPage.Empty;
    private int _batch;
    private long _beganAt;
    private int _delivered;
    private string? _fault;

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>A batch that takes longer is given up, and the delivery with it.</summary>
    private TimeSpan Timeout => replication.Settings.Deadline;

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
            case BatchTimedOut:
                GiveUp();
                break;
            case ReplicaAnswer:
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

    protected override void PostStop() => _asks.Stop();

    private static HintPaceLimits LimitsOf(HintSettings hints) => new(hints.MinRate, hints.MaxRate, hints.SlowBatch);

    /// <summary>Until its breaker is closed, the peer gets one hint at a time.</summary>
    private void AskForPage()
    {
        var count = peer.State == HealthState.Closed ? settings.Batch : 1;
        store.Tell(new ReadHints(peer.Member.Address, count, settings.BatchSize), Self);
    }

    private void Begin(HintPage page)
    {
        _page = page;
        _batch++;
        _beganAt = replication.Time.GetTimestamp();
        if (page.Hints.Count == 0)
        {
            Settle();
            AskForPage();
            return;
        }

        Timers.StartSingleTimer(nameof(BatchTimedOut), new BatchTimedOut(), Timeout);
        var deadline = Context.System.Scheduler.MonotonicClock + Timeout;
        var ring = replication.Ring;
        for (var i = 0; i < page.Hints.Count; i++)
        {
            _unanswered.Add(i);
            var entry = replication.Clock.Provisional.Timed(page.Hints[i].Entry);
            var request = new WriteReplica(entry, IsWriteBack: true) { RingId = ring.Name, Deadline = deadline };
            _asks.Spawn(ReplicaAsk.Props(new AskArguments(peer, request, _batch, i) { Ring = ring }));
        }
    }

    private void Count(ReplicaAnswer answer)
    {
        _unanswered.Remove(answer.Replica);
        if (answer.Fault is { } fault)
        {
            _fault = fault;
            _failed.Add(_page.Hints[answer.Replica]);
        }

        if (_unanswered.Count == 0)
            EndBatch();
    }

    private void EndBatch()
    {
        Timers.Cancel(nameof(BatchTimedOut));
        var count = _page.Hints.Count;
        var took = replication.Time.GetElapsedTime(_beganAt);
        _pace = _pace.After(count, took, _failed.Count > 0);
        if (_failed.Count == count)
        {
            // If the peer is down, the hints keep their order. If it refused them, they go to the back of the queue.
            if (peer.State != HealthState.Open)
                Settle();
            End(_fault);
            return;
        }

        Settle();
        var pause = _pace.Until(count) - took;
        if (pause > TimeSpan.Zero)
            Timers.StartSingleTimer(nameof(NextBatch), new NextBatch(), pause);
        else
            AskForPage();
    }

    private void GiveUp()
    {
        _failed.AddRange(_unanswered.Order().Select(i => _page.Hints[i]));
        Settle();
        End($"no answer within {Timeout.TotalMilliseconds} ms");
    }

    private void Settle()
    {
        _delivered += _page.Hints.Count - _failed.Count;
        store.Tell(new SettleHints(peer.Member.Address, _page, [.. _failed]), Self);
        _failed.Clear();
    }

    private void End(string? fault)
    {
        Context.Parent.Tell(new DeliveryEnded(peer, _delivered, fault), Self);
        Context.Stop(Self);
    }

    private sealed record BatchTimedOut;

    private sealed record NextBatch;
}

/// <summary>A <see cref="HintDelivery"/> has done what it could.</summary>
/// <param name="Delivered">Hints that the peer has got.</param>
/// <param name="Fault">Why hints are left; null = all were delivered.</param>
internal sealed record DeliveryEnded(Peer Peer, int Delivered, string? Fault);
