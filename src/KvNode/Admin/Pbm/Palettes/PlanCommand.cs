using System.CommandLine;
using System.Text.Json;
using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Membership;
using KvNode.Repair.Exchange;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv plan</c>: what a change of the members, zones or copies would move.</summary>
internal sealed class PlanCommand(MoveSources sources)
{
    private readonly Option<string[]> _join = Addresses.Option("--join", "as if these nodes joined");
    private readonly Option<string[]> _leave = Addresses.Option("--leave", "as if these nodes left, or were removed");
    private readonly Option<int?> _copies = CopyCounts.Option("--copies", "as if each key had this many copies");
    private readonly Option<string[]> _joinZone =
        ZoneOption.Many("--join-zone", "the zones of the joining nodes, in turn [default: those of the leaving nodes]");

    private readonly Option<bool> _zones =
        new("--zones") { Description = "as if the configured zones were applied", Arity = ArgumentArity.Zero };

    public Command Create() =>
        new NodeCommand("plan", "Previews the data moved by a change, or by the current move", PlanAsync)
            { _join, _joinZone, _leave, _copies, _zones }.Needing(_joinZone, _join).ForMonitors();

    private async Task<Answer> PlanAsync(ParseResult given, CancellationToken end)
    {
        var roots = await sources.SurveyAsync(end);
        var cluster = await sources.DescribeAsync(end);
        var ring = roots.Ring;
        var copies = roots.CopiesIn(roots.Ring);
        if (given.GetValue(_zones) && sources.GuardsOf(ring, cluster, copies).WhyNotApplyZones() is { } refusal)
            throw new CommandFailedException(refusal);
        var zones = ZonesIn(given, ring.State!, cluster);
        var (before, state) = ChangesIn(given, zones) is { Count: > 0 } changes
            ? (ring, ZoneNotes.Named(sources.Preview(ring.State!, new Together(changes)), zones))
            : (ring.Former ?? ring, ring.State!);
        if (!roots.Answers.Any(answer => ring.Members.Contains(answer.Node)))
            throw new CommandFailedException($"no member reported its partition sizes: {roots.Absence}");

        var warnings = new MoveNotes(ring.State!, state, cluster, sources.ReplicationSettings.DefaultFrom)
            .Warnings(new Dictionary<string, NodeReport?>()).Concat(ZoneNotes.OfChange(state, zones));
        if (roots.Absence is { } absence && ring.Members.Except(roots.Answers.Select(one => one.Node)).Any())
            warnings = warnings.Append($"the sizes may be too low, with no answer from {absence}");
        if (!given.GetValue(_zones) && RingZones.Waiting(state).Length > 0)
            warnings = warnings.Append("to include joining nodes whose zone is new to the ring, add --zones");
        var after = HashRing.Of(RingMove.EndOf(state), ring);
        var plan = MovePlan.Between(before, after, copies, SizesIn(roots), sources.RepairSettings.MoveRate);
        plan = plan with { Warnings = [.. warnings] };
        return new Answer(MoveTables.Plan(plan), JsonSerializer.Serialize(plan, JsonSerializerOptions.Web));
    }

    private List<RingChange> ChangesIn(ParseResult given, Dictionary<string, string?> zones)
    {
        List<RingChange> changes =
        [
            .. (given.GetValue(_join) ?? []).Select(node => new TakeIn(node)),
            .. (given.GetValue(_leave) ?? []).Select(node => new TakeOut(node)),
        ];
        if (given.GetValue(_copies) is { } copies)
            changes.Add(new SetCopies(copies));
        if (given.GetValue(_zones))
            changes.Add(ConfiguredZones.ToChange(zones));
        return changes;
    }

    /// <summary>
    /// The configured zones, and those of the new nodes. These are not asked: they rarely run yet, and a monitor must
    /// not make the node connect to arbitrary addresses.
    /// </summary>
    private Dictionary<string, string?> ZonesIn(ParseResult given, RingState ring, ClusterReport cluster)
    {
        var zones = cluster.ZonesByNode();
        if (!given.GetValue(_zones) && !RingZones.AreWanted(ring))
            return zones;
        var vacated = (given.GetValue(_leave) ?? []).Select(node => RingZones.WantedOf(ring, node)).OfType<string>();
        var offered = given.GetValue(_joinZone) is { Length: > 0 } named ? named : [.. vacated];
        foreach (var (index, node) in (given.GetValue(_join) ?? []).Index())
        {
            if (zones.ContainsKey(node) || ring.Find(node) is { IsMember: true })
                continue;
            zones[node] = offered.Length > 0
                ? offered[index % offered.Length]
                : throw new CommandFailedException($"the plan depends on the zone of {node}: add --join-zone <zone>");
        }

        return zones;
    }

    private static long[] SizesIn(TreeRoots roots) =>
    [
        .. Enumerable.Range(0, Key.Partitions)
            .Select(partition => roots.Answers.Max(answer => answer.Roots.Partitions[partition].Root.Bytes)),
    ];
}
