using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Peers;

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

    /// <summary>The deadline of every request to a replica, even after the client has its answer.</summary>
    private TimeSpan _until;

    /// <summary>The entry may be on replicas of a former ring: nobody can say that its version is dead.</summary>
    private bool _keepsVersion;

    /// <summary>The entry is sent to other replicas than at first.</summary>
    private bool _hasMoved;

    /// <summary>The version is above that of every write that ended before this one began.</summary>
    private bool _isAboveEarlier;

    /// <summary>A replica may have promised a ballot above the entry.</summary>
    private bool _hasMetPromise;

    /// <summary>The entry will be restamped with its real time, see <see cref="Clock.ProvisionalWrites"/>.</summary>
    private bool _isProvisional;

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

    public static Props Props(
        ClientRequest request, IActorRef replyTo, Replication shared, Action<UnfinishedWrite> finishByBallot) =>
        Akka.Actor.Props.CreateBy(new WritePlan(request, replyTo, shared, shared.Ring, finishByBallot));

    protected override void PreStart()
    {
        var (ack, from) = _plan.Quorum;
        if (ack > 1 && !_shared.Clock.Comparison.IsMade)
        {
            // Nobody else can be asked yet, and this node alone is not enough.
            Refuse(new NotEnoughReplicas(ack, 0, from, OutcomeUnknown: false, Peer.NoPeerHeard));
            return;
        }

        var scheduler = Context.System.Scheduler;
        _until = scheduler.MonotonicClock + _plan.Request.Timeout;
        _deadline = new RequestTimer(scheduler, _plan.Request.Timeout, Self, Deadline.Passed);
        if (_plan.AsksForVersion)
            _asks.Spawn(VersionProbe.Props(_plan, _until));
        else
            Stamp(above: null);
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
            case AskArguments again:
                _asks.AskByActor(again);
                return;
            case ProbedVersion probed:
                Stamp(probed.Newest);
                return;
            case Deadline when _entry is null:
                Refuse(new NotEnoughReplicas(
                    _plan.Quorum.Ack, 0, _plan.Quorum.From, OutcomeUnknown: false,
                    $"the lookup of the key's version got {Deadline.Explain(_plan.Request.Timeout)}"));
                return;
            case Deadline:
                _hasMetPromise = false;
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
        if (_isProvisional)
            _shared.Provisional.End();
        if (_entry is null)
            return;
        if (_quorum.FinalAction() is { Count: > 0 } missed)
            WriteHints.ForMissed(_shared, _entry, _plan.Replicas, missed, _quorum.Quorum.From);
        if (_shared.Ring.Next is not null && _quorum.Verdict == WriteVerdict.Acknowledged)
            WriteHints.ForNewOwners(_shared, _entry, _plan.Replicas);
    }

    /// <param name="above">The newest version that a quorum has reported; null = none has.</param>
    private void Stamp(Version? above)
    {
        _isProvisional = _shared.Provisional.TryBegin(_plan.Request.Key);
        if (above is { } newest)
            _shared.Clock.TryObserve(newest);
        if (!_shared.Clock.TryNext(out var version))
        {
            Refuse(new Unavailable(_shared.Clock.Hindrance, _shared.Settings.RetryAfter));
            return;
        }

        _isAboveEarlier = version > above;
        _entry = _shared.Stamp(_plan.Request, version);
        AskAll();
    }

    /// <summary>Answers the client and stops without writing anything.</summary>
    private void Refuse(ClientReply reply)
    {
        _plan.ReplyTo.Tell(reply, Self);
        Context.Stop(Self);
    }

    private void AskAll()
    {
        var request = new WriteReplica(_entry!)
        {
            // That a new owner once showed the entry does not place it before what was written meanwhile.
            MustHold = _hasMoved,
            Ring = _shared.VersionOf(_plan.Ring),
            Deadline = _until,
        };
        for (var replica = 0; replica < _plan.Quorum.From; replica++)
        {
            if (_quorum.IsToBeAsked(replica))
                Ask(replica, request);
        }
    }

    private void Ask(int replica, ReplicaRequest request) => _plan.Ask(_asks, request, _quorum.Round, replica, _span);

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
        (_keepsVersion, _hasMoved, _isAboveEarlier) = (_quorum.WasSentBefore, true, false);
        AskAll();
    }

    private void Count(ReplicaAnswer answer)
    {
        var reply = answer.Reply;
        if (reply is Superseded superseded)
        {
            _shared.Clock.TryObserve(superseded.Version);
            _hasMetPromise |= superseded.IsPromised;
            // As if the replica had taken this entry just before the newer one.
            if (_isAboveEarlier && superseded.IsOverwritten)
                reply = new Journaled(_entry!.Version);
        }

        _quorum = _quorum.Add(answer.Round, answer.Replica, reply);
    }

    private void Decide()
    {
        switch (_quorum.Verdict)
        {
            case WriteVerdict.Acknowledged:
                Answer(_quorum.Response(_entry!.Version, NameOf));
                break;
            case WriteVerdict.Waiting when _hasMetPromise && _quorum.IsOutvoted:
                // A ballot needs only a majority, while restamping would wait for the slowest replica.
                TryFinishByBallot();
                break;
            case WriteVerdict.Failed:
                Fail(_quorum);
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
            Fail(_quorum.GiveUp("no answer yet"));
        else if (_quorum.Verdict == WriteVerdict.StampAnew)
            Begin(entry);
        else
            Replace(entry);
    }

    private void Fail(WriteQuorum quorum)
    {
        if (!TryFinishByBallot())
            Answer(quorum.Response(_entry!.Version, NameOf));
    }

    /// <summary>After an unanswered replacement two versions may surface, and a ballot can judge only one.</summary>
    private bool TryFinishByBallot()
    {
        if (!_hasMetPromise || _quorum.IsReplacing || !_plan.SuitsBallot)
            return false;
        var sentIn = _keepsVersion ? null : _plan.Ring;
        _plan.FinishByBallot(new UnfinishedWrite(_plan.Request, _plan.ReplyTo, _entry!.Version, sentIn, _until));
        // It leaves no hints, which would count as shown.
        (_answered, _entry) = (true, null);
        Context.Stop(Self);
        return true;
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

    /// <summary>A provisional write's expiry would not be corrected under a final version.</summary>
    private Entry Restamped(Version version) => _isProvisional && _quorum.Verdict == WriteVerdict.StampAnew
        ? _shared.Stamp(_plan.Request, version)
        : _entry!.Restamp(version);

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

    private string NameOf(int replica) =>
        replica < _plan.Replicas.Count ? _plan.Replicas[replica].Address : "missing replica";
}
