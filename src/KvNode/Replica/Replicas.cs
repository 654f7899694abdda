using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Replica.Partitions;
using KvNode.Storage.Buffered;

namespace KvNode.Replica;

/// <summary>
/// The one actor for all of this node's replicas. It passes each message to the key's <see cref="PartitionReplica"/>,
/// and exchanges lists of writes with the <see cref="Journal"/>. It never waits for a disk.
/// </summary>
internal sealed class Replicas : UntypedActor
{
    public const string Name = "replicas";

    private const string Dispatcher = "akka.actor.replica-dispatcher";

    private readonly ReplicaOutbox _outbox;
    private readonly PartitionReplica[] _partitions;

    /// <param name="watermarks">Returns a partition's current GC watermark. Called for every write.</param>
    public Replicas(HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, ReplicaMemory memory)
    {
        _outbox = new ReplicaOutbox(Self, store);
        _partitions = [.. memory.States.Select(state =>
            new PartitionReplica(clock, store, watermarks, state, memory.Lookups, _outbox))];
    }

    public static Props Props(
        HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, ReplicaMemory memory) =>
        Akka.Actor.Props.Create(() => new Replicas(clock, store, watermarks, memory)).WithDispatcher(Dispatcher);

    /// <summary>Whether a failure at this message could leave a write recorded as in flight for ever.</summary>
    public static bool EndsWrites(object? message) =>
        message is CommittedWrites or JournalRefusal or DroppedWrite or DiskLookup { HoldsNews: true };

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaRequest request:
                PartitionOf(request.Key).Receive(request, Sender);
                break;
            case RequestList list:
                Serve(list.Items);
                break;
            case CommittedWrites committed:
                foreach (var write in committed.Writes)
                    PartitionOf(write.Entry.Key).Hear(write.Entry.Key, write);
                break;
            case ReplicaOutbox.Due:
                _outbox.Send();
                break;
            case DiskLookup lookup:
                PartitionOf(lookup.Key).Finish(lookup);
                break;
            case RowRequest loaded:
                // The row stays cached until the request is disposed.
                using (loaded)
                    PartitionOf(loaded.Key).Resume(loaded);
                break;
            case JournalRefusal { Write.Entry.Key: var key }:
                PartitionOf(key).Hear(key, message);
                break;
            case DroppedWrite { Write.Entry.Key: var key }:
                PartitionOf(key).Hear(key, message);
                break;
            case ServeWaiting { Key: var key }:
                PartitionOf(key).Hear(key, message);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Also runs before a restart. The memory already counts what is in the outbox as under way.</summary>
    protected override void PostStop()
    {
        _outbox.Send();
        foreach (var partition in _partitions)
            partition.FailWaiting();
    }

    private void Serve(List<(ReplicaRequest Request, IActorRef Asker)> items)
    {
        var begun = 0;
        try
        {
            while (begun < items.Count)
            {
                var (request, asker) = items[begun++];
                PartitionOf(request.Key).Receive(request, asker);
            }
        }
        finally
        {
            // The requests behind one that has failed are served after the restart.
            if (begun < items.Count)
                Self.Tell(new RequestList(items[begun..]), ActorRefs.NoSender);
        }
    }

    private PartitionReplica PartitionOf(Key key) => _partitions[key.Partition];
}
