using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json;
using KvMessages;
using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Membership;
using KvNode.Repair.Exchange;
using KvNode.Ring;

namespace KvNode.Admin.Commands.Palettes;

/// <summary>The commands of the palette <c>kv</c> that plan and watch moves, and run a repair.</summary>
internal sealed class MoveCommands(MoveSources sources)
{
    private readonly Option<string[]> _join = Addresses.Option("--join", "as if these nodes joined");
    private readonly Option<string[]> _leave = Addresses.Option("--leave", "as if these nodes left, or were removed");
    private readonly Option<int?> _copies = CopyCounts.Option("--copies", "as if each key had this many copies");
    private readonly Option<bool> _wait = new("--wait")
    {
        Description = "wait until every move, refill and cleanup has finished",
        Arity = ArgumentArity.Zero,
    };

    public Command[] Create() =>
    [
        new NodeCommand("plan", "Previews the data moved by a change, or by the current move", PlanAsync)
            { _join, _leave, _copies }.ForMonitors(),
        new NodeCommand("moves", "Shows each node's progress in a move or a refill", WatchAsync) { _wait }
            .ForMonitors(),
        new NodeCommand("repair", "Repairs all partitions now, and waits for the result", (_, end) => RepairAsync(end)),
    ];

    private async Task<Answer> PlanAsync(ParseResult given, CancellationToken end)
    {
        var survey = await sources.SurveyAsync(end);
        var (context, ring) = (sources.Context, survey.Ring);
        RingChange[] changes =
        [
            .. (given.GetValue(_join) ?? []).Select(node => new TakeIn(node)),
            .. (given.GetValue(_leave) ?? []).Select(node => new TakeOut(node)),
            .. given.GetValue(_copies) is { } wanted ? [new SetCopies(wanted)] : Array.Empty<RingChange>(),
        ];
        var (before, state) = changes.Length == 0
            ? (ring.Former ?? ring, ring.State!)
            : (ring, sources.Preview(ring.State!, new Together(changes)));
        if (!survey.Answers.Any(answer => ring.Members.Contains(answer.Node)))
            throw new CommandFailedException($"no member reported its partition sizes: {survey.Absence}");

        var notes =
            new MoveNotes(ring.State!, state, await sources.DescribeAsync(end), context.Shared.Settings.DefaultFrom);
        var warnings = notes.Warnings(new Dictionary<string, NodeReport?>());
        if (survey.Absence is { } absence && ring.Members.Except(survey.Answers.Select(one => one.Node)).Any())
            warnings = warnings.Append($"the sizes may be too low, with no answer from {absence}");
        var (after, copies) = (HashRing.Of(MovePlan.EndOf(state), ring), survey.CopiesIn(ring));
        var plan = MovePlan.Between(before, after, copies, SizesIn(survey), context.Settings.MoveRate);
        plan = plan with { Warnings = [.. warnings] };
        return new Answer(MoveTables.Plan(plan), JsonSerializer.Serialize(plan, JsonSerializerOptions.Web));
    }

    private static long[] SizesIn(Survey survey) =>
    [
        .. Enumerable.Range(0, Key.Partitions)
            .Select(partition => survey.Answers.Max(answer => answer.Roots.Partitions[partition].Root.Bytes)),
    ];

    private async IAsyncEnumerable<Answer> WatchAsync(ParseResult given, [EnumeratorCancellation] CancellationToken end)
    {
        var (cluster, told) = (await sources.DescribeAsync(end), "");
        while (given.GetValue(_wait) && !cluster.IsAtRest())
        {
            var progress = MoveTables.Summary(cluster, withTime: false);
            if (progress != told && NodeCommand.JsonIn(given) is null)
                yield return new Answer(MoveTables.Summary(cluster));
            await sources.PauseAsync(end);
            (cluster, told) = (await sources.DescribeAsync(end), progress);
        }

        yield return new Answer(
            MoveTables.Moves(cluster), JsonSerializer.Serialize(cluster, AdminJson.Default.ClusterReport));
    }

    private async Task<Answer> RepairAsync(CancellationToken end)
    {
        var time = sources.Context.Node.Time;
        var began = time.GetTimestamp();
        var (partitions, repaired, copied, fault) = await sources.RepairAsync(end);
        var took = time.GetElapsedTime(began);
        var text = $"{repaired} of {partitions} partitions were repaired with all nodes in {Display.Duration(took)}; "
            + $"entries copied: {copied}"
            + RestoreNotes.Of(sources.Context.Restore.UnacceptedLoss(sources.Context.Ring.State!));
        var json = JsonSerializer.Serialize(new { partitions, copied, milliseconds = took.TotalMilliseconds });
        return fault is null
            ? new Answer(text, json)
            : throw new CommandFailedException($"the repair is incomplete: {fault}\n{text}");
    }
}
