using Akka.Actor;
using KvMessages.Replica;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>
/// Asks every node on a key's preference list what it holds, and gives the asker one
/// <see cref="KvMessages.Admin.KeyReport"/>. What differs is left as it is: only reads mend it.
/// </summary>
internal sealed class KeyInquiry : UntypedActor
{
    private readonly KeyInquiryPlan _plan;
    private readonly KeyAnswers _answers;
    private ICancelable? _deadline;

    internal KeyInquiry(KeyInquiryPlan plan)
    {
        _plan = plan;
        var shared = plan.Node.Shared;
        _answers = new KeyAnswers(plan.Key, shared.Ring, shared.Settings.ReplicasIn(shared.Ring));
    }

    public static Props Props(KeyInquiryPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart()
    {
        var (shared, timeout) = (_plan.Node.Shared, _plan.Node.Settings.ReportTimeout);
        var scheduler = Context.System.Scheduler;
        var question = new ReadReplica(_plan.Key)
        {
            Ring = _answers.Ring.Version,
            Deadline = scheduler.MonotonicClock + timeout,
        };
        for (var replica = 0; replica < _answers.Nodes.Count; replica++)
        {
            var peer = shared.Peers[_answers.Nodes[replica]];
            Context.ActorOf(ReplicaAsk.Props(new ReplicaQuestion(peer, question, round: 0, replica)
            {
                Ring = _answers.Ring,
                Shared = shared,
            }));
        }

        _deadline = scheduler.ScheduleTellOnceCancelable(timeout, Self, Deadline.Passed, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                _answers.Add(answer.Replica, answer.Reply);
                break;
            case Deadline:
                _answers.GiveUp(Deadline.Explain(_plan.Node.Settings.ReportTimeout));
                break;
            default:
                Unhandled(message);
                return;
        }

        if (!_answers.IsComplete)
            return;
        _plan.Asker.Tell(_answers.Report(_plan.Node.Shared.Now), Context.Parent);
        Context.Stop(Self);
    }

    protected override void PostStop() => _deadline?.Cancel();
}
