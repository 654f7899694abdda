using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace KvNode.Runtime;

/// <summary>A mailbox for actors that get few messages: the default one takes a kilobyte even when empty.</summary>
internal sealed class SmallMailbox() : MailboxType(null, null)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Messages();

    private sealed class Messages : IMessageQueue
    {
        private readonly Queue<Envelope> _queue = [];

        public bool HasMessages => Count > 0;

        public int Count
        {
            get
            {
                lock (_queue)
                    return _queue.Count;
            }
        }

        public void Enqueue(IActorRef receiver, Envelope envelope)
        {
            lock (_queue)
                _queue.Enqueue(envelope);
        }

        public bool TryDequeue(out Envelope envelope)
        {
            lock (_queue)
                return _queue.TryDequeue(out envelope);
        }

        public void CleanUp(IActorRef owner, IMessageQueue deadletters)
        {
            while (TryDequeue(out var envelope))
                deadletters.Enqueue(owner, envelope);
        }
    }
}
