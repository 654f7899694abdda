namespace KvSimulation.Plans;

/// <summary>
/// Delays most faults until the next transaction that writes is under way, as <see cref="FaultAim"/> does for ballots.
/// Half of the crashes and pauses then strike its coordinator.
/// </summary>
internal sealed class TransactionAim(RunOptions options, IEnumerable<PlannedRequest> requests)
{
    private const double Share = 0.75;

    /// <summary>The first of a crowd runs alone, and the groups follow within so many times its length.</summary>
    private const int CrowdTurns = 3;

    private readonly SimulationRandom _chance = new(options.Seed, "aim at transactions");

    private readonly List<PlannedTransaction> _targets =
    [
        .. requests.OfType<PlannedTransaction>().Where(one => one is { Writes: true, AwaitsSwitch: false })
            .Where(one => one.At + LengthOf(one, options) < options.Length).OrderBy(one => one.At),
    ];

    public PlannedFault Aim(PlannedFault planned)
    {
        // A long run has long pauses between its transactions, which must not lose their faults.
        if (_targets.Find(one => one.At >= planned.At) is not { } target
            || target.At - planned.At > 2 * options.FaultInterval || !_chance.Chance(Share))
            return planned;
        var fault = planned.Fault switch
        {
            Crash when _chance.Chance(0.5) => new Crash(target.Node),
            Pause when _chance.Chance(0.5) => new Pause(target.Node),
            _ => planned.Fault,
        };
        var delay = _chance.Between(TimeSpan.Zero, LengthOf(target, options));
        return planned with { At = target.At + delay, Fault = fault };
    }

    private static TimeSpan LengthOf(PlannedTransaction target, RunOptions run) =>
        (TransactionKeys.IsOfCrowd(target.Steps[0].Key) ? CrowdTurns : 1) * run.Latencies.Transaction;
}
