using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// Asks a quorum for the key's version before a write is stamped, and sends its parent one <see cref="ProbedVersion"/>.
/// A write above that version is newer than all that ended before it began. So whatever overwrites it on a replica
/// counts as later, and it needs no restamping.
/// </summary>
/// <param name="until">The deadline of the requests. The parent stops this actor then.</param>
internal sealed class VersionProbe(RunningWrite write, TimeSpan until) : UntypedActor
{
    private readonly ReplicaAsks _asks = new(Context, write.Replication, write.Request);
    private readonly TransferTally _tally = new(write.Quorum);
    private Version _newest;

    public static Props Props(RunningWrite write, TimeSpan until) =>
        Akka.Actor.Props.CreateBy(new Producer(write, until));

    protected override void PreStart()
    {
        var read = new ReadReplica(write.Request.Key)
        {
            IsOfVersion = true,
            Ring = write.RingVersion,
            Deadline = until,
        };
        write.AskAll(_asks, read);
    }

    protected override void OnReceive(object message)
    {
        if (message is AskArguments again)
            _asks.AskByActor(again);
        else if (message is ReplicaAnswer answer)
            Count(answer);
        else
            Unhandled(message);
    }

    protected override void PostStop() => _asks.GiveUp();

    private void Count(ReplicaAnswer answer)
    {
        var version = (answer.Reply as Confirmed)?.Version ?? Version.None;
        _newest = version > _newest ? version : _newest;
        _tally.Add(answer.Replica, answer.Reply is Confirmed or Held);
        if (!_tally.IsReached && !_tally.IsHopeless)
            return;
        Context.Parent.Tell(new ProbedVersion(_tally.IsReached ? _newest : null), Self);
        Context.Stop(Self);
    }

    private sealed class Producer(RunningWrite write, TimeSpan until) : IActorProducer<VersionProbe>
    {
        public ActorBase Produce() => new VersionProbe(write, until);
    }
}

/// <param name="Newest">Null = no quorum has answered.</param>
internal sealed record ProbedVersion(Version? Newest);
