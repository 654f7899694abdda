using Akka.Event;

namespace KvNode.Repair.Rounds;

/// <summary>
/// Runs this node's repairs, one round at a time. The partitions whose schedulers ask together share a round, and so
/// one message to each node for their roots, and one write of the watermarks.
/// </summary>
internal sealed class Repairer(RepairContext repair) : UntypedActor, IWithTimers
{
    public const string Name = "repairer";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly SortedSet<int> _due = [];
    private bool _isFailing;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Due due:
                if (_due.Add(due.Partition) && _due.Count == 1)
                    Timers.StartSingleTimer(Name, new Gathered(), repair.Settings.LookInterval);
                break;
            case Gathered:
                int[] partitions = [.. _due];
                _due.Clear();
                RunTask(() => RunAsync(partitions));
                break;
            case Now:
                var asker = Sender;
                RunTask(async () => asker.Tell(await RunAsync([.. Enumerable.Range(0, Key.Partitions)]), Self));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private async Task<RepairOutcome> RunAsync(int[] partitions)
    {
        var outcome = await new RepairRound(repair).RunAsync(partitions);
        if (outcome.Copied > 0)
            _log.Info(RepairEvents.Repaired, outcome.Partitions, outcome.Copied);
        if (outcome.Fault is not null && !_isFailing)
            _log.Info(RepairEvents.RepairIncomplete, outcome.Partitions - outcome.Repaired, outcome.Fault);
        _isFailing = outcome.Fault is not null;
        return outcome;
    }

    internal sealed record Due(int Partition);

    /// <summary>Repairs all partitions. The answer is a <see cref="RepairOutcome"/>.</summary>
    internal sealed record Now;

    private sealed record Gathered;
}
