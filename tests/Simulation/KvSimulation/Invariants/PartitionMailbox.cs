using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using KvMessages.Replica;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Partitions;
using KvSimulation.Faults;

namespace KvSimulation.Invariants;

/// <summary>
/// The mailbox of a simulated node's replicas. All requests pass it, also those of the node's own coordinators, so here
/// the <see cref="ReplicaChecker"/> gets to see their answers, and the <see cref="ReplicaDelays"/> take effect.
/// </summary>
internal sealed class PartitionMailbox : MailboxType
{
    private readonly SimulatedProcess _process;
    private readonly ReplicaChecker _checker;
    private readonly ReplicaDelays _delays;

    /// <summary>Akka.NET calls it once in a process.</summary>
    public PartitionMailbox(Settings settings, Config config)
        : base(settings, config)
    {
        var node = SimulatedNode.Of(settings.Config);
        _process = node.Process;
        _checker = node.Attached<ReplicaChecker>()!;
        _delays = node.Attached<ReplicaDelays>()!;
        _checker.OnRecovered(settings.Config);
    }

    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Messages(this, owner);

    private sealed class Messages(PartitionMailbox mailbox, IActorRef replicas) : BlockableQueue(mailbox._delays)
    {
        private readonly Dictionary<int, Stragglers> _stragglers = [];
        private bool _isLagging;

        private ReplicaMemory Memory =>
            field ??= ((ActorRefWithCell)replicas).Underlying.Props.Arguments.OfType<ReplicaMemory>().Single();

        public override void Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (_isLagging && envelope.Message is CommittedWrites)
                mailbox._delays.CountLateCommit();
            if (envelope is { Message: ReplicaRequest request, Sender: not CheckedAsker })
                Admit(new Envelope(request, new CheckedAsker(this, request, envelope.Sender)));
            else if (envelope.Message is RequestList list)
                Admit(list);
            else
                base.Enqueue(receiver, envelope);
        }

        public override bool TryDequeue(out Envelope envelope)
        {
            envelope = default;
            // A message lags once at most.
            _isLagging = !_isLagging && HasMessages && mailbox._delays.TryLag();
            if (_isLagging || !base.TryDequeue(out envelope))
                return false;
            foreach (var written in (envelope.Message as CommittedWrites)?.Writes ?? [])
                mailbox._checker.OnWritten(written.Entry, IsBeingLookedUp(written.Entry.Key));
            return true;
        }

        public void Answer(ReplicaRequest request, object answer, IActorRef asker, IActorRef? sender)
        {
            // A turn that was blocked runs to its end when the process dies.
            if (mailbox._process.IsDead)
                return;
            if (answer is ReplicaReply reply)
                mailbox._checker.OnAnswer(request, reply, asker, StateOf(request.Key));
            asker.Tell(answer, sender);
        }

        private ReplicaState StateOf(Key key) => Memory.States[key.Partition];

        private bool IsBeingLookedUp(Key key) => Memory.Lookups.GetValueOrDefault(key) is { IsStarted: true };

        /// <summary>A lagging replica gets the requests singly, so that any of them may straggle.</summary>
        private void Admit(RequestList list)
        {
            var items = list.Items.ConvertAll(item =>
                (item.Request, Asker: (IActorRef)Checked(item.Request, item.Asker)));
            if (mailbox._delays.LongestLag == TimeSpan.Zero)
                base.Enqueue(replicas, new Envelope(new RequestList(items), ActorRefs.NoSender));
            else
                items.ForEach(item => Admit(new Envelope(item.Request, item.Asker)));
        }

        private CheckedAsker Checked(ReplicaRequest request, IActorRef asker) =>
            asker as CheckedAsker ?? new CheckedAsker(this, request, asker);

        private void Admit(Envelope request)
        {
            if (mailbox._delays.LongestLag == TimeSpan.Zero)
            {
                base.Enqueue(replicas, request);
                return;
            }

            var number = ((ReplicaRequest)request.Message).Key.Partition;
            if (!_stragglers.TryGetValue(number, out var stragglers))
                _stragglers[number] = stragglers = mailbox._delays.NewStragglers();
            foreach (var arrival in stragglers.Pass(request, replicas))
                base.Enqueue(replicas, arrival);
        }
    }

    private sealed class CheckedAsker(Messages messages, ReplicaRequest request, IActorRef asker) : ReplyRef
    {
        protected override IActorRef Owner => asker;

        protected override void OnMessage(object message, IActorRef? sender) =>
            messages.Answer(request, message, asker, sender);
    }
}
