using Akka.Actor;
using Akka.Dispatch.MessageQueues;

namespace KvSimulation.Faults;

/// <summary>The messages of an actor whose lookups or applies the <see cref="ReplicaDelays"/> may hold up.</summary>
internal class BlockableQueue(ReplicaDelays delays) : IMessageQueue, IBlockable
{
    private readonly Queue<Envelope> _queue = [];

    public bool HasMessages => _queue.Count > 0;

    public int Count => _queue.Count;

    protected ReplicaDelays Delays => delays;

    public bool MayBlockInNextTurn() => _queue.TryPeek(out var next) && MayBlockOn(next.Message);

    public virtual void Enqueue(IActorRef receiver, Envelope envelope) => _queue.Enqueue(envelope);

    public virtual bool TryDequeue(out Envelope envelope) => _queue.TryDequeue(out envelope);

    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        while (_queue.TryDequeue(out var envelope))
            deadletters.Enqueue(owner, envelope);
    }

    protected virtual bool MayBlockOn(object message) => delays.DrawHang();
}
