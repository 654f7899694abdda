using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Gives windows to some of the other planners' plain writes. Many windows end while the write is under way: before
/// its stamp, before a restamp, or before the ballot that has to finish it.
/// </summary>
internal sealed class WindowPlanner(RunOptions options)
{
    private const double Share = 0.25;

    private readonly SimulationRandom _chance = new(options.Seed, "windows");

    public IEnumerable<PlanElement> Extend(IEnumerable<PlanElement> elements) => elements.Select(element =>
        element is PlannedOperation write && MayHaveWindow(write) && _chance.Chance(Share * options.Emphasis)
            ? write with { Window = new PlannedWindow(BeginsNow: _chance.Chance(0.5), DrawLength()) }
            : element);

    /// <summary>
    /// HTTP has no windows in batches. The tag of a value may change below a quorum, and on the keys of counters and
    /// transactions.
    /// </summary>
    private static bool MayHaveWindow(PlannedOperation write) =>
        write is { Kind: not OperationKind.Get, NeedsBallot: false, Batch: null, Quorum.IsMajority: true }
        && !CounterPlanner.IsCounter(write.Key) && !TransactionKeys.Contains(write.Key);

    private TimeSpan DrawLength() => _chance.Next(10) switch
    {
        0 => -_chance.Between(TimeSpan.Zero, TimeSpan.FromSeconds(1)),
        < 4 => _chance.Between(TimeSpan.Zero, TimeSpan.FromMilliseconds(4) + options.Latencies.Round),
        < 7 => _chance.Between(TimeSpan.Zero, TimeSpan.FromSeconds(1)),
        _ => PlannedWindow.Ample,
    };
}
