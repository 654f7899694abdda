using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>
/// Asks every node on a key's preference list for its entry, and sends the asker one
/// <see cref="KvMessages.Admin.KeyReport"/>. Unlike a read, it does not repair stale replicas.
/// </summary>
internal sealed class KeyInquiry(Key key, IActorRef asker, AdminSettings settings, Replication replication)
    : UntypedActor, IWithTimers
{
    private readonly KeyAnswers _answers =
        new(key, replication.Ring, replication.Settings.ReplicasIn(replication.Ring));

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        var timeout = settings.ReportTimeout;
        var request = new ReadReplica(key)
        {
            Ring = _answers.Ring.Version,
            Deadline = Context.System.Scheduler.MonotonicClock + timeout,
        };
        for (var replica = 0; replica < _answers.Nodes.Count; replica++)
        {
            var peer = replication.Peers[_answers.Nodes[replica]];
            Context.ActorOf(ReplicaAsk.Props(new AskArguments(peer, request, round: 0, replica)
            {
                Ring = _answers.Ring,
                Replication = replication,
            }));
        }

        Timers.StartSingleTimer(nameof(Deadline), Deadline.Passed, timeout);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                _answers.Add(answer.Replica, answer.Reply);
                break;
            case Deadline:
                _answers.GiveUp(Deadline.Explain(settings.ReportTimeout));
                break;
            default:
                Unhandled(message);
                return;
        }

        if (!_answers.IsComplete)
            return;
        asker.Tell(_answers.Report(replication.Clock.Expiry.Now), Context.Parent);
        Context.Stop(Self);
    }
}
