using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// The actor of one write that needs ballots. It carries messages, and <see cref="ConditionalWrite"/> decides.
/// </summary>
internal sealed class BallotCoordinator : SingleCoordinator
{
    internal BallotCoordinator(BallotPlan plan)
        : base(plan.Request, plan.Ballots.Replication) => Request = new RunningBallots(plan, this);

    protected override IRunningRequest Request { get; }
}
