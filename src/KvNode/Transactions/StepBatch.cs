using KvNode.Ballots;
using KvNode.Requests;

namespace KvNode.Transactions;

/// <summary>
/// Runs the reads and ballots of one procedure in one <see cref="BatchCoordinator"/>. So a transaction needs the same
/// few actors however many keys and steps it has. Only the procedure's actor may call it. Dispose it when the procedure
/// has ended; the coordinator lives on until the last replicas have answered.
/// </summary>
/// <param name="maxSteps">See <see cref="NodeLimits.BatchSteps"/>.</param>
internal sealed class StepBatch(BallotContext ballots, ActorGroup actors, int maxSteps) : IDisposable
{
    private IActorRef? _coordinator;
    private int _steps;
    private bool _isDisposed;

    /// <param name="step">The coordinator disposes its memory lease, which must be empty so far.</param>
    public void Start(ClientRequest step, IActorRef replyTo)
    {
        (_coordinator ??= Open()).Tell(new BatchedRequest(step, replyTo), ActorRefs.NoSender);
        if (++_steps == maxSteps || _isDisposed)
            Close();
    }

    public void Dispose()
    {
        _isDisposed = true;
        Close();
    }

    private IActorRef Open()
    {
        var plan = new BatchPlan(ballots.Replication, step => new RunningBallots(step.Request, step.ReplyTo, ballots));
        return actors.Spawn(Props.CreateBy(plan), held: plan);
    }

    private void Close()
    {
        _coordinator?.Tell(new BatchCoordinator.Close(), ActorRefs.NoSender);
        _coordinator = null;
        _steps = 0;
    }
}
