using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using KvMessages.Replica;

namespace KvSimulation.Invariants;

/// <summary>The range readers' mailbox, which shows their pages to the <see cref="ReplicaChecker"/>.</summary>
internal sealed class PageMailbox(Settings settings, Config config) : MailboxType(settings, config)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) =>
        new Messages(SimulatedNode.Of(system.Settings.Config));

    private sealed class Messages(SimulatedNode node) : IMessageQueue
    {
        private readonly UnboundedMessageQueue _queue = new();
        private readonly ReplicaChecker _checker = node.Attached<ReplicaChecker>()!;

        public bool HasMessages => _queue.HasMessages;

        public int Count => _queue.Count;

        public void Enqueue(IActorRef receiver, Envelope envelope) => _queue.Enqueue(
            receiver,
            envelope.Message is ScanPage scan
                ? new Envelope(scan, new CheckedAsker(_checker, scan, envelope.Sender))
                : envelope);

        public bool TryDequeue(out Envelope envelope) => _queue.TryDequeue(out envelope);

        public void CleanUp(IActorRef owner, IMessageQueue deadletters) => _queue.CleanUp(owner, deadletters);
    }

    private sealed class CheckedAsker(ReplicaChecker checker, ScanPage scan, IActorRef asker) : ReplyRef
    {
        protected override IActorRef Owner => asker;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            if (message is ScannedPage page)
                checker.OnPage(scan, page, asker);
            asker.Tell(message, sender);
        }
    }
}
