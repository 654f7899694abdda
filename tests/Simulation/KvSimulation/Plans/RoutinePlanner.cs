namespace KvSimulation.Plans;

/// <summary>Draws the operator's routines and mistakes: two in a usual run, and more in a concentrated one.</summary>
internal sealed class RoutinePlanner(RunOptions options)
{
    private const int FirstNumber = -5_000_000;

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(9);

    /// <summary>How long a mistake goes unnoticed. The other waits of a routine are parts of this.</summary>
    private static readonly (TimeSpan Least, TimeSpan Most) Length = (TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(4));

    private readonly SimulationRandom _chance = new(options.Seed, "routines");

    public IEnumerable<PlannedFault> Plan()
    {
        // These two have more ways to go wrong than the others.
        var steps = Enum.GetValues<MemberStep>().Concat([MemberStep.ReplaceDisks, MemberStep.RollBack])
            .Where(step => (options.Faults & FaultKinds.Routines).HasFlag(MemberChange.KindOf(step))).ToList();
        if (options.Members is null || steps.Count == 0)
            yield break;
        var number = FirstNumber;
        for (var at = NextPause() / 2; at < options.Length; at += NextPause())
        {
            var change = new MemberChange(
                steps[_chance.Next(steps.Count)], _chance.Next(MemberChange.Picks), _chance.Next(MemberChange.Picks));
            if (change.Step == MemberStep.RollBack)
                change = change with { Target = options.Unlucky };
            yield return new PlannedFault(number--, at, _chance.Between(Length.Least, Length.Most), change);
        }
    }

    private TimeSpan NextPause() => _chance.Between(TimeSpan.Zero, LongestPause / (options.IsConcentrated ? 2 : 1));
}
