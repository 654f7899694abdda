using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// Moves one key ahead of the others, for a request that comes while the new owners catch up: reads a quorum of the
/// former replicas, and writes the newest entry to a quorum of the present ones. It holds back its coordinator's
/// requests meanwhile, and then returns them to be asked, or answers them with its failure. The reads wait for open
/// promises, which the new owners have not made.
/// </summary>
internal sealed class KeyTransfer(Replication replication, ClientRequest request, HashRing ring, TimeSpan deadline)
    : UntypedActor
{
    private const int Reading = 1;
    private const int Writing = 2;
    private const int Over = 3;

    private readonly Quorum _quorum = replication.Settings.QuorumOf(request, ring);
    private readonly RequestParent _asks = new(Context);
    private readonly List<AskArguments> _heldBack = [];
    private readonly Dictionary<RingMember, Entry?> _read = [];
    private TransferTally _tally = null!;
    private PreferenceList _asked;
    private int _step;
    private NotAsked? _failure;

    public static Props Props(Replication replication, ClientRequest request, HashRing ring, TimeSpan deadline) =>
        Akka.Actor.Props.CreateBy(new Producer(() => new KeyTransfer(replication, request, ring, deadline)));

    protected override void PreStart()
    {
        Begin(Reading, ring.Former!, FormerQuorums.Of(ring, request.Key.Partition, _quorum, replication.Settings));
        for (var replica = 0; replica < _asked.Count; replica++)
            Ask(replica, new ReadReplica(request.Key) { AwaitsPromise = true });
    }

    protected override void OnReceive(object message)
    {
        if (message is AskArguments ask)
            _heldBack.Add(ask);
        else if (message is ReplicaAnswer answer && answer.Round == _step)
            Count(answer);

        if (_step == Reading && _tally.IsReached)
            Write(_read.Values.Aggregate((Entry?)null, Entry.Merge));
        // Minorities need not overlap, so the request might ask a replica that has not answered yet.
        if (_step == Writing && _tally.IsReached && (_quorum.IsMajority || _tally.IsComplete))
            _step = Over;
        if (_step != Over)
            return;
        foreach (var held in _heldBack)
            Context.Parent.Tell(_failure is null ? held : new ReplicaAnswer(held.Round, held.Replica, _failure), Self);
        _heldBack.Clear();
    }

    protected override void PostStop() => _asks.Stop();

    private void Count(ReplicaAnswer answer)
    {
        if (answer.Reply is Held held)
            _read[_asked[answer.Replica]] = held.Entry;
        _tally.Add(answer.Replica, answer.Fault is null);
        if (!answer.IsMoved && !_tally.IsHopeless)
            return;
        _step = Over;
        // If the move has ended meanwhile, the request needs no former replicas any more.
        _failure = answer.IsMoved || replication.Ring.Former is null
            ? NotAsked.Moved
            : new NotAsked($"the key is moving, and its handover failed at {_asked[answer.Replica]}: {answer.Fault}");
    }

    private void Write(Entry? newest)
    {
        Begin(Writing, ring, _quorum);
        for (var replica = 0; replica < _quorum.From; replica++)
        {
            if (replica >= _asked.Count)
                _tally.Add(replica, hasSucceeded: false);
            else if (newest?.Supersedes(_read.GetValueOrDefault(_asked[replica])) == true)
                Ask(replica, new WriteReplica(newest, IsWriteBack: true));
            else
                _tally.Add(replica, hasSucceeded: true);
        }
    }

    private void Begin(int step, HashRing placement, params Quorum[] needed)
    {
        _step = step;
        _tally = new TransferTally(needed);
        _asked = placement.Owners(request.Key.Partition, _tally.Replicas);
    }

    private void Ask(int replica, ReplicaRequest message)
    {
        message = message with { Ring = replication.VersionOf(ring), Deadline = deadline };
        _asks.Spawn(ReplicaAsk.Props(new AskArguments(replication.Peers[_asked[replica]], message, _step, replica)
        {
            Ring = ring,
            Replication = replication,
        }));
    }

    private sealed class Producer(Func<KeyTransfer> make) : IActorProducer<KeyTransfer>
    {
        public ActorBase Produce() => make();
    }
}
