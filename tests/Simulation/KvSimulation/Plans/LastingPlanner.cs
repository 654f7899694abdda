namespace KvSimulation.Plans;

/// <summary>
/// Draws faults that outlast the load, so that the nodes have time to notice them: a broken disk, and often a fault of
/// a second node. The run mends them when it has asked the nodes about their health.
/// </summary>
internal sealed class LastingPlanner(RunOptions options)
{
    private const int FirstNumber = -10_000_000;

    /// <summary>Longer than a run goes on asking.</summary>
    private static readonly TimeSpan AfterTheLoad = TimeSpan.FromMinutes(3);

    /// <summary>A disk that breaks this long before the end of the load is noticed under it.</summary>
    private static readonly TimeSpan UnderLoad = TimeSpan.FromSeconds(25);

    private static readonly DiskTroubleKind[] Troubles =
        [DiskTroubleKind.Fails, DiskTroubleKind.Stalls, DiskTroubleKind.Full];

    private readonly SimulationRandom _chance = new(options.Seed, "lasting faults");

    public static bool IsLasting(PlannedFault planned) => planned.For >= AfterTheLoad;

    public IEnumerable<PlannedFault> Plan()
    {
        var node = _chance.Next(options.Nodes);
        yield return Planned(FirstNumber, DrawTrouble(node));
        if (options.Nodes > 1 && _chance.Chance(0.6) && DrawSecond(Another(node)) is var second
            && options.Faults.HasFlag(second.Kind))
            yield return Planned(FirstNumber - 1, second);
    }

    /// <summary>The load of a calm run keeps its one fault at a time.</summary>
    private PlannedFault Planned(int number, Fault fault)
    {
        var isUnderLoad = fault is DiskTrouble && !options.IsCalm && _chance.Chance(0.7);
        var lead = isUnderLoad ? new[] { UnderLoad, options.Length }.Min() : TimeSpan.Zero;
        return new PlannedFault(number, options.Length - lead, lead + AfterTheLoad, fault);
    }

    private DiskTrouble DrawTrouble(int node) => new(node, Troubles[_chance.Next(Troubles.Length)]);

    private Fault DrawSecond(int node) => _chance.Next(5) switch
    {
        0 => new Crash(node),
        1 => new Pause(node),
        2 => new Cut([node], [Another(node)], BothWays: _chance.Chance(0.5)),
        3 => new Cut([node], [.. Enumerable.Range(0, options.Nodes).Except([node])], BothWays: true),
        _ => DrawTrouble(node),
    };

    private int Another(int than) => (than + 1 + _chance.Next(options.Nodes - 1)) % options.Nodes;
}
