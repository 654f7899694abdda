using System.CommandLine;
using System.Text.Json;
using KvNode.Admin.Moves;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv zones</c>: shows the zones, or starts the move that applies the configured ones.</summary>
internal sealed class ZonesCommand(MoveSources sources)
{
    private readonly Option<bool> _apply = new("--apply")
    {
        Description = "place the copies by the nodes' configured zones, in one move",
        Arity = ArgumentArity.Zero,
    };

    private readonly Option<bool> _force = new("--force")
    {
        Description = "apply the zones even if they overload a node or look mistyped",
        Arity = ArgumentArity.Zero,
    };

    public Command Create() =>
        new NodeCommand("zones", "Shows or applies the nodes' zones", RunAsync) { _apply, _force }
            .Needing(_force, _apply).ForMonitors(unless: _apply);

    private Task<Answer> RunAsync(ParseResult given, CancellationToken end) =>
        given.GetValue(_apply) ? ApplyAsync(given.GetValue(_force), end) : ShowAsync(end);

    private async Task<Answer> ShowAsync(CancellationToken end)
    {
        var overview = ZoneOverview.Of(await sources.DescribeAsync(end), await sources.SurveyAsync(end));
        return new Answer(ZoneTables.Overview(overview), JsonSerializer.Serialize(overview, JsonSerializerOptions.Web));
    }

    private async Task<Answer> ApplyAsync(bool isForced, CancellationToken end)
    {
        var cluster = await sources.DescribeAsync(end);
        var ring = sources.Ring;
        var settings = sources.ReplicationSettings;
        var zones = cluster.ZonesByNode();
        if (sources.GuardsOf(ring, cluster, settings.ConfiguredCopies).WhyNotApplyZones() is { } refusal)
            throw new CommandFailedException(refusal);
        var before = ring.State!;
        var change = ConfiguredZones.ToChange(zones);
        var after = sources.Preview(before, change);
        if (after.Version == before.Version)
            return Report(["No change: the ring already has these zones"]);
        if (!isForced && ZoneChecks.Objection(before, HashRing.Of(RingMove.EndOf(after), ring)) is { } objection)
        {
            throw new CommandFailedException(
                $"the zones were not applied: {objection}. Check them with 'pbm kv zones'; if they are right, "
                + "add --force");
        }

        await sources.ChangeAsync(change, end);
        return Report(new MoveNotes(before, after, cluster, settings.DefaultFrom).Effects([]));

        Answer Report(IEnumerable<string> effects) =>
            new(MoveTables.Change(effects, ZoneNotes.OfChange(after, zones), after));
    }
}
