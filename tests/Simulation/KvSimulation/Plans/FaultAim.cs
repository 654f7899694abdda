namespace KvSimulation.Plans;

/// <summary>
/// Delays most faults until just after the start of a conditional write. A ballot lasts for milliseconds, so a fault at
/// a random time would rarely strike between its promise and its write.
/// </summary>
internal sealed class FaultAim(RunOptions options, IEnumerable<PlannedOperation> operations)
{
    private const double Share = 0.75;

    private readonly TimeSpan _ballot = TimeSpan.FromMilliseconds(7) + (2 * options.Latencies.Round);

    private readonly SimulationRandom _chance = new(options.Seed, "aim");

    private readonly List<TimeSpan> _starts =
    [
        .. operations.Where(write => write is { NeedsBallot: true, AwaitsSwitch: false })
            .Select(write => write.At).Order(),
    ];

    public PlannedFault Aim(PlannedFault fault)
    {
        var found = _starts.BinarySearch(fault.At);
        var next = found >= 0 ? found : ~found;
        return next < _starts.Count && _starts[next] + _ballot < options.Length && _chance.Chance(Share)
            ? fault with { At = _starts[next] + _chance.Between(TimeSpan.Zero, _ballot) }
            : fault;
    }
}
