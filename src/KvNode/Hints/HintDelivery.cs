using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Hints;

/// <summary>
/// One delivery of hints to one peer: batch after batch, at a pace that leaves room for client requests, until nothing
/// is left or nothing gets through. Hints are sent as write-backs, because a read may already have returned them.
/// In a ring of more than three nodes, it sends only while the peer gives it one of its <see cref="HintTurns"/>.
/// </summary>
/// <param name="store">The <see cref="HintStore"/>.</param>
/// <param name="isUrgent">Starts at the highest rate, because a node is waiting for the delivery.</param>
internal sealed class HintDelivery(
    Replication replication, IRemoting remoting, HintSettings settings, Peer peer, IActorRef store, bool isUrgent)
    : UntypedActor, IWithTimers
{
    /// <summary>Half of what an overloaded node has in flight at least.</summary>
    private const int ManyWrites = 32;

    private readonly RequestParent _asks = new(Context);
    private readonly List<Hint> _failed = [];
    private readonly HashSet<int> _unanswered = [];
    private HintPace _pace = isUrgent ? HintPace.Fastest(LimitsOf(settings)) : HintPace.Start(LimitsOf(settings));
    private HintWindow _window = HintWindow.Start(settings.BatchSize);
    private HintPage _page = HintPage.Empty;
    private int _batch;
    private long _beganAt;
    private int _delivered;
    private string? _fault;
    private bool _maySend = peer == replication.Peers.Self || replication.Peers.Others.Length <= HintTurns.AtOnce;

    /// <summary>No page is being read or sent, so the next turn has to start one.</summary>
    private bool _isWaiting;

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>A batch that takes longer is given up, and the delivery with it.</summary>
    private TimeSpan Timeout => replication.Settings.Deadline;

    private bool IsInLine => Timers.IsTimerActive(nameof(AskAgain));

    private bool IsPeerGone =>
        peer.State == HealthState.Open || replication.Peers.FindOther(peer.Member.Address) != peer;

    /// <summary>Between batches, only clients' writes are in flight. No bytes are counted for this node.</summary>
    private bool IsPeerBusy => peer == replication.Peers.Self
        ? peer.Writes.Count > 0
        : peer.Writes is { Count: >= ManyWrites } or { Bytes: >= HintWindow.Smallest };

    protected override void PreStart() => AskForPage();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case HintPage { IsEmpty: true }:
                End(null);
                break;
            case HintPage { Hints.Count: > 0 } when !_maySend:
                AwaitTurn();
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
            default:
                Steer(message);
                break;
        }
    }

    protected override void PostStop() => _asks.Stop();

    private static HintPaceLimits LimitsOf(HintSettings hints) => new(hints.MinRate, hints.MaxRate, hints.SlowBatch);

    /// <summary>Handles the messages that say when to send.</summary>
    private void Steer(object message)
    {
        switch (message)
        {
            case NextBatch:
                AskForPage();
                break;
            case Hurry:
                _pace = HintPace.Fastest(_pace.Limits);
                break;
            case AskAgain when _isWaiting && IsPeerGone:
                End("the node is down or has left the ring");
                break;
            case AskAgain:
                TellPeer(wantsTurn: true);
                break;
            case HintsDelivered { HasTurn: { } hasTurn } when IsInLine:
                OnTurn(hasTurn);
                break;
            case HintsDelivered:
                // It answers an earlier delivery.
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Drops the page, since its hints may be obsolete when the turn comes.</summary>
    private void AwaitTurn()
    {
        _isWaiting = true;
        if (IsInLine)
            return;
        Timers.StartPeriodicTimer(nameof(AskAgain), new AskAgain(), HintTurns.AskEvery);
        TellPeer(wantsTurn: true);
    }

    private void OnTurn(bool hasTurn)
    {
        _maySend = hasTurn;
        if (!_maySend || !_isWaiting)
            return;
        _isWaiting = false;
        AskForPage();
    }

    /// <summary>In the parent's name, since an answer may outlive this actor.</summary>
    private void TellPeer(bool wantsTurn) => remoting.Resolve(peer.Member.Address, HandoffManager.Name)
        .Tell(new HintsPlease(remoting.Address) { WantsTurn = wantsTurn }, Context.Parent);

    /// <summary>Until its breaker is closed, the peer gets one hint at a time.</summary>
    private void AskForPage()
    {
        var count = peer.State == HealthState.Closed ? settings.Batch : 1;
        store.Tell(new ReadHints(peer.Member.Address, count, _window.Bytes), Self);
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
        if (answer.Reply is not NotAsked)
            peer.Counters[BackgroundWork.Hints].Add(answer.Reply);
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
        _window = _window.After(took, IsPeerBusy);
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
        foreach (var _ in _unanswered)
            peer.Counters[BackgroundWork.Hints].AddFailure(PendingAsk.NoAnswer);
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
        if (IsInLine && !IsPeerGone)
            TellPeer(wantsTurn: false);
        Context.Parent.Tell(new DeliveryEnded(peer, _delivered, fault), Self);
        Context.Stop(Self);
    }

    private sealed record AskAgain;

    private sealed record BatchTimedOut;

    private sealed record NextBatch;
}

/// <summary>A <see cref="HintDelivery"/> has done what it could.</summary>
/// <param name="Delivered">Hints that the peer has got.</param>
/// <param name="Fault">Why hints are left; null = all were delivered.</param>
internal sealed record DeliveryEnded(Peer Peer, int Delivered, string? Fault);
