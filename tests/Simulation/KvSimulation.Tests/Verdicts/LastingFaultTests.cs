namespace KvSimulation.Tests.Verdicts;

/// <summary>Runs in which a disk stays broken, so that the checks of health have something to judge.</summary>
public sealed class LastingFaultTests
{
    private const FaultKinds Drawn = FaultKinds.Disk | FaultKinds.Partition;

    private static readonly Predicate<Fault[]>[] Situations =
    [
        faults => faults is [DiskTrouble { What: DiskTroubleKind.Fails }],
        faults => faults is [DiskTrouble { What: DiskTroubleKind.Stalls }, Cut],
        faults => faults is [DiskTrouble { What: DiskTroubleKind.Full }, DiskTrouble],
    ];

    private static readonly string[] Kinds =
    [
        "running on a failing disk", "running on a hanging disk", "running on a full disk", "two broken disks",
        "ring is degraded", "ring is unavailable", "harmful stop refused", "stop of a faulty node approved",
        "write after an approved stop", "healed ring is healthy",
    ];

    [SimulatedFact, Needs(Need.Time)]
    public void Broken_disks_are_noticed_and_approved_stops_leave_all_partitions_writable()
    {
        var reached = new Tally();
        foreach (var options in Situations.Select(FirstWith))
        {
            var run = SimulationRun.Of(Plan.Of(options));

            Assert.True(run.Objections.Count == 0, $"seed {options.Seed}: {string.Join('\n', run.Objections)}");
            reached.Add(run.Reached.Counts);
        }

        Assert.All(Kinds, kind => Assert.True(reached[$"health: {kind}"] > 0, $"no {kind} among {reached}"));
    }

    private static RunOptions FirstWith(Predicate<Fault[]> situation) => Enumerable.Range(1, 1000)
        .Select(seed => new RunOptions { Seed = (ulong)seed, Lasting = true, Faults = Drawn })
        .First(options => situation([.. new LastingPlanner(options).Plan().Select(planned => planned.Fault)]));
}
