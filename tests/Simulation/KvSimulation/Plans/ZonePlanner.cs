using static KvSimulation.Plans.MemberStep;

namespace KvSimulation.Plans;

/// <summary>Draws the operator's routines with zones, and outages that lie in wait for their moves.</summary>
internal sealed class ZonePlanner(RunOptions options)
{
    private const int FirstNumber = -6_000_000;

    private static readonly MemberStep[] Changes = [Rezone, Rezone, CancelZones];

    private static readonly MemberStep[] Steps = [.. Changes, EmptyZone, EmptyZone];

    private readonly SimulationRandom _chance = new(options.Seed, "zone changes");

    public IEnumerable<PlannedFault> Plan() => options is { Members: not null, Zones: { } zones }
        ? Draw(zones.Unzoned > 0).Where(planned => options.Faults.HasFlag(planned.Fault.Kind))
        : [];

    private IEnumerable<PlannedFault> Draw(bool isUnzoned)
    {
        var (number, steps) = (FirstNumber, isUnzoned ? Changes : Steps);
        for (var at = Seconds(0.5, isUnzoned ? 2 : 8); at < options.Length; at += Seconds(1, 12))
        {
            var change = new MemberChange(
                steps[_chance.Next(steps.Length)], _chance.Next(MemberChange.Picks), _chance.Next(MemberChange.Picks));
            yield return new PlannedFault(number--, at, Seconds(0, 1), change);
            foreach (var stage in Enum.GetValues<ZoneStage>().Where(_ => _chance.Chance(0.6)))
            {
                var outage = ZoneOutage.Draw(_chance) with { Awaits = stage };
                yield return new PlannedFault(number--, at, Seconds(0, 2) * _chance.NextDouble(), outage);
            }

            steps = Steps;
        }
    }

    private TimeSpan Seconds(double least, double most) =>
        _chance.Between(TimeSpan.FromSeconds(least), TimeSpan.FromSeconds(most));
}
