using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>
/// One PUT or DELETE: stamps an entry, sends it to its replicas, answers the client at <c>ack</c> acknowledgements, and
/// stays until all have answered or the deadline has passed. <see cref="WriteQuorum"/> decides what the answers mean.
/// </summary>
internal sealed class WriteCoordinator : UntypedActor
{
    private WritePlan _plan;
    private readonly Replication _shared;
    private readonly Activity? _span;
    private readonly ReplicaAsks _asks;
    private WriteQuorum _quorum;
    private Entry? _entry;

    /// <summary>The restamped entry that a replica was asked to store instead of the old version.</summary>
    private Entry? _replacement;

    /// <summary>The deadline of every question to a replica, even after the client has its answer.</summary>
    private TimeSpan _until;

    /// <summary>The entry may be on replicas of a former ring: nobody can say that its version is dead.</summary>
    private bool _keepsVersion;

    /// <summary>The entry will be restamped with its real time, see <see cref="Clock.LoneWrites"/>.</summary>
    private bool _isLone;

    private RequestTimer? _deadline;
    private bool _answered;

    internal WriteCoordinator(WritePlan plan)
    {
        _plan = plan;
        _shared = plan.Shared;
        _asks = new ReplicaAsks(Context, _shared, plan.Request);
        _quorum = new WriteQuorum(plan.Quorum);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.write", ActivityKind.Internal);
    }

    public static Props Props(ClientRequest request, IActorRef replyTo, Replication shared) =>
        Akka.Actor.Props.CreateBy(new WritePlan(request, replyTo, shared, shared.Ring));

    protected override void PreStart()
    {
        var (ack, from) = _plan.Quorum;
        if (ack > 1 && !_shared.Clock.Comparison.IsMade)
        {
            // Nobody else can be asked yet, and this node alone is not enough.
            Refuse(new NotEnoughReplicas(ack, 0, from, OutcomeUnknown: false, Peer.NobodyHeard));
            return;
        }

        _isLone = _shared.Lone.TryBegin(_plan.Request.Key);
        if (!_shared.Clock.TryNext(out var version))
        {
            Refuse(new Unavailable(_shared.Clock.Hindrance, _shared.Settings.RetryAfter));
            return;
        }

        var scheduler = Context.System.Scheduler;
        _until = scheduler.MonotonicClock + _plan.Request.Timeout;
        _deadline = new RequestTimer(scheduler, _plan.Request.Timeout, Self, Deadline.Passed);
        _entry = _plan.Stamp(version);
        AskAll();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer when IsReasonToMove(answer):
                Move();
                return;
            case ReplicaAnswer answer:
                Count(answer);
                break;
            case ReplicaQuestion again:
                _asks.AskByActor(again);
                return;
            case Deadline:
                _quorum = _quorum.GiveUp(Deadline.Explain(_plan.Request.Timeout));
                break;
            default:
                Unhandled(message);
                return;
        }

        if (!_answered)
            Decide();
        if (_answered && _quorum.IsComplete)
            Context.Stop(Self);
    }

    protected override void PostStop()
    {
        _asks.GiveUp();
        _deadline?.Cancel();
        _span?.Dispose();
        if (_isLone)
            _shared.Lone.End();
        if (_entry is null || _shared.Hints is not { } hints)
            return;
        foreach (var replica in _quorum.FinalAction())
        {
            if (replica < _plan.Replicas.Count)
                hints.Add(_plan.Replicas[replica], _entry, _quorum.Quorum.From);
        }

        if (_shared.Ring.Next is { } next && _quorum.Verdict == WriteVerdict.Acknowledged)
            HintNewOwners(hints, next);
    }

    /// <summary>Keeps a move's copy fresh, so that little is left to catch up on after the switch.</summary>
    private void HintNewOwners(IHintSink hints, HashRing next)
    {
        var copies = _shared.Settings.ReplicasIn(next);
        foreach (var owner in next.Replicas(_entry!.Key, copies).AsSpan())
        {
            if (!_plan.Replicas.Contains(owner))
                hints.Add(owner, _entry, copies);
        }
    }

    /// <summary>Answers the client and stops without writing anything.</summary>
    private void Refuse(ClientReply reply)
    {
        _plan.ReplyTo.Tell(reply, Self);
        Context.Stop(Self);
    }

    private void AskAll()
    {
        var request = new WriteReplica(_entry!) { Ring = _shared.VersionOf(_plan.Ring), Deadline = _until };
        for (var replica = 0; replica < _plan.Quorum.From; replica++)
        {
            if (_quorum.IsToBeAsked(replica))
                Ask(replica, request);
        }
    }

    private void Ask(int replica, ReplicaRequest request)
    {
        if (replica >= _plan.Replicas.Count)
        {
            Self.Tell(new ReplicaAnswer(_quorum.Round, replica, NotAsked.NoSuchNode), Self);
            return;
        }

        _asks.Ask(new ReplicaQuestion(_shared.Peers[_plan.Replicas[replica]], request, _quorum.Round, replica)
        {
            Ring = _plan.Ring,
            Shared = _shared,
            Span = _span,
        });
    }

    /// <summary>A write that is replacing its version waits for the outcome in the old ring instead.</summary>
    private bool IsReasonToMove(ReplicaAnswer answer) => !_answered && answer.IsMoved
        && answer.Round == _quorum.Round && (_replacement is null || _replacement == _entry);

    /// <summary>
    /// The ring's members have changed: discards the answers so far and sends the entry, under the same version, to the
    /// key's new replicas.
    /// </summary>
    private void Move()
    {
        _plan = _plan.Renewed();
        _quorum = _quorum.Moved(_plan.Quorum);
        _keepsVersion = _quorum.WasSentBefore;
        AskAll();
    }

    private void Count(ReplicaAnswer answer)
    {
        if (answer.Reply is Superseded superseded)
            _shared.Clock.TryObserve(superseded.Version);
        _quorum = _quorum.Add(answer.Round, answer.Replica, answer.Reply);
    }

    private void Decide()
    {
        switch (_quorum.Verdict)
        {
            case WriteVerdict.Acknowledged or WriteVerdict.Failed:
                Answer(_quorum.Response(_entry!.Version, NameOf));
                break;
            case WriteVerdict.StampAnew or WriteVerdict.Replace:
                Restamp();
                break;
            case WriteVerdict.Replaced:
                Begin(_replacement!);
                break;
        }
    }

    /// <summary>Replicas hold a newer version. The clock is past it, unless it is too far ahead to follow.</summary>
    private void Restamp()
    {
        if (!TryStamp(out var entry))
            Answer(_quorum.GiveUp("not waited for").Response(_entry!.Version, NameOf));
        else if (_quorum.Verdict == WriteVerdict.StampAnew)
            Begin(entry);
        else
            Replace(entry);
    }

    private void Replace(Entry entry)
    {
        var replica = _quorum.Replaceable;
        (_replacement, _quorum) = (entry, _quorum.Replacing());
        Ask(replica, new ReplaceReplica(entry, _entry!.Version)
        {
            Ring = _shared.VersionOf(_plan.Ring),
            Deadline = _until,
        });
    }

    private bool TryStamp([NotNullWhen(true)] out Entry? entry)
    {
        entry = !_keepsVersion && _shared.Clock.TryNext(out var version) && version > _quorum.Newest
            ? Restamped(version)
            : null;
        return entry is not null;
    }

    /// <summary>A lone write's expiry is provisional, and would not be corrected under a final version.</summary>
    private Entry Restamped(Version version) =>
        _isLone && _quorum.Verdict == WriteVerdict.StampAnew ? _plan.Stamp(version) : _entry!.Restamp(version);

    /// <summary>Begins a round with the restamped entry; the previous version is dead.</summary>
    private void Begin(Entry entry)
    {
        _entry = entry;
        _quorum = _quorum.NextRound();
        AskAll();
    }

    private void Answer(ClientReply reply)
    {
        _answered = true;
        _plan.ReplyTo.Tell(reply, Self);
    }

    private string NameOf(int replica) => replica < _plan.Replicas.Count ? _plan.Replicas[replica].Address : "nobody";
}
