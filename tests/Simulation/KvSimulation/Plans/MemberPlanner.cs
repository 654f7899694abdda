using static KvSimulation.Plans.MemberStep;

namespace KvSimulation.Plans;

/// <summary>Draws the changes of the members. A small ring mostly grows first, and shrinks later.</summary>
internal sealed class MemberPlanner(RunOptions options)
{
    private const int FirstNumber = -4_000_000;

    private static readonly TimeSpan Away = TimeSpan.FromSeconds(1.5);

    private static readonly MemberStep[] Growing = [Join, Join, Join, TakeIn, TakeIn, Leave, Replace, Cancel];
    private static readonly MemberStep[] Shrinking = [Leave, Leave, Leave, Leave, Leave, Join, Replace, Cancel];
    private static readonly MemberStep[] Losses = [Remove, ReplaceDead, Empty, Empty, Restore, Restore];

    private readonly SimulationRandom _chance = new(options.Seed, "member changes");

    public IEnumerable<PlannedFault> Plan() => options.Members is null
        ? []
        : Steps().Select(Planned).Where(IsWanted).SelectMany(WithBadLuck).Where(IsWanted)
            .Select((planned, index) => planned with { Number = FirstNumber - index });

    private bool IsWanted(PlannedFault planned) => options.Faults.HasFlag(planned.Fault.Kind);

    private IEnumerable<(TimeSpan At, MemberStep[] Choices)> Steps()
    {
        // Tombstones go only between moves, so some runs have few.
        var interval = TimeSpan.FromSeconds(_chance.Chance(0.6) ? 2 : 7);
        for (var at = Within(interval); at < options.Length; at += NextPause(interval))
            yield return (at, (at < options.Length / 2) == (options.Nodes < 5) ? Growing : Shrinking);
        var ofLosses = TimeSpan.FromSeconds(options.IsConcentrated ? 2 : 4);
        var first = Within(options.IsConcentrated ? 2 * ofLosses : options.Length);
        for (var at = first; at < options.Length; at += NextPause(ofLosses))
            yield return (at, Losses);
    }

    private PlannedFault Planned((TimeSpan At, MemberStep[] Choices) step)
    {
        var choice = step.Choices[_chance.Next(step.Choices.Length)];
        var change = new MemberChange(choice, _chance.Next(MemberChange.Picks), _chance.Next(MemberChange.Picks));
        if (choice is Empty or Restore)
            change = change with { Target = options.Unlucky };
        // A loss is possible only once the refill before it has ended.
        if (options.IsConcentrated && change.Kind == FaultKinds.Loss)
            change = change with { Patience = new[] { 2 * Away, options.Length - step.At }.Min() };
        var downFor = change.Kind == FaultKinds.Loss ? Within(TimeSpan.FromSeconds(1)) * _chance.NextDouble() : default;
        return new PlannedFault(FirstNumber, step.At, downFor, change);
    }

    /// <summary>
    /// The worst moment for a loss, which chance alone rarely finds: a second replica has just missed writes, and the
    /// third goes down.
    /// </summary>
    private IEnumerable<PlannedFault> WithBadLuck(PlannedFault planned)
    {
        yield return planned;
        if (planned.Fault is not MemberChange { Kind: FaultKinds.Loss } loss || planned.At < Away
            || !_chance.Chance(0.4))
            yield break;
        var (nodes, victim) = (Math.Max(3, options.Nodes), loss.Target ?? loss.Whom);
        yield return planned with { At = planned.At - Away, For = Away, Fault = new Crash((victim + 1) % nodes) };
        yield return planned with { For = Away + planned.For, Fault = new Crash((victim + 2) % nodes) };
    }

    /// <summary>Half of the changes meet the one before: at the same moment, or in the middle of its move.</summary>
    private TimeSpan NextPause(TimeSpan mean) => _chance.Next(4) switch
    {
        0 => TimeSpan.Zero,
        1 => Within(TimeSpan.FromSeconds(1)),
        _ => Within(3 * mean),
    };

    private TimeSpan Within(TimeSpan most) => _chance.Between(TimeSpan.Zero, most);
}
