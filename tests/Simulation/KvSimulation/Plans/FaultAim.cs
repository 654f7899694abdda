using Simulator;

namespace KvSimulation.Plans;

/// <summary>
/// Delays most faults until just after the start of a conditional write. A ballot lasts for milliseconds, so a fault at
/// a random time would rarely strike between its promise and its write.
/// </summary>
internal sealed class FaultAim(RunOptions options, IEnumerable<PlannedOperation> operations)
{
    private const double Share = 0.75;

    private static readonly TimeSpan Ballot = TimeSpan.FromMilliseconds(7);

    private readonly SimulationRandom _chance = new(options.Seed, "aim");

    private readonly List<TimeSpan> _starts =
    [
        .. operations.Where(write => write is { Condition: not PlannedCondition.None, AwaitsSwitch: false })
            .Select(write => write.At).Order(),
    ];

    public PlannedFault Aim(PlannedFault fault)
    {
        var found = _starts.BinarySearch(fault.At);
        var next = found >= 0 ? found : ~found;
        return next < _starts.Count && _starts[next] + Ballot < options.Length && _chance.Chance(Share)
            ? fault with { At = _starts[next] + _chance.Between(TimeSpan.Zero, Ballot) }
            : fault;
    }
}
