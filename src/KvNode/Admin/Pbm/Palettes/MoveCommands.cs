using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json;
using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The commands of the palette <c>kv</c> that watch moves and run a repair.</summary>
internal sealed class MoveCommands(MoveSources sources)
{
    private readonly Option<bool> _wait = new("--wait")
    {
        Description = "wait until every move, refill and cleanup has finished",
        Arity = ArgumentArity.Zero,
    };

    private readonly CheckOption _check = new();

    public Command[] Create() =>
    [
        new NodeCommand("moves", "Shows each node's progress in a move or a refill", WatchAsync) { _wait, _check }
            .ForMonitors(),
        new NodeCommand("repair", "Repairs all partitions now, and waits for the result", (_, end) => RepairAsync(end)),
    ];

    private async IAsyncEnumerable<Answer> WatchAsync(ParseResult given, [EnumeratorCancellation] CancellationToken end)
    {
        var cluster = await sources.DescribeAsync(end);
        var told = "";
        while (given.GetValue(_wait) && !cluster.IsAtRest())
        {
            var progress = MoveTables.Summary(cluster, withTime: false);
            if (progress != told && NodeCommand.JsonIn(given) is null)
                yield return new Answer(MoveTables.Summary(cluster));
            await sources.PauseAsync(end);
            cluster = await DescribeAgainAsync(end);
            told = progress;
        }

        yield return new Answer(
            MoveTables.Moves(cluster), JsonSerializer.Serialize(cluster, AdminJson.Default.ClusterReport));
        _check.ThrowIfUnhealthy(given, cluster);
    }

    /// <summary>Only a full report can show that the ring is at rest.</summary>
    private async Task<ClusterReport> DescribeAgainAsync(CancellationToken end) =>
        await sources.DescribeBrieflyAsync(end) is { Moving: true } moving ? moving : await sources.DescribeAsync(end);

    private async Task<Answer> RepairAsync(CancellationToken end)
    {
        var time = sources.Time;
        var began = time.GetTimestamp();
        var outcome = await sources.RepairAsync(end);
        var took = time.GetElapsedTime(began);
        var text = $"{outcome.Repaired} of {outcome.Partitions} partitions were repaired with all nodes "
            + $"in {Display.Duration(took)}; entries copied: {outcome.Copied}"
            + RestoreNotes.Of(sources.Restore.UnacceptedLoss(sources.Ring.State!));
        var json = JsonSerializer.Serialize(
            new { partitions = outcome.Partitions, copied = outcome.Copied, milliseconds = took.TotalMilliseconds });
        return outcome.Fault is null
            ? new Answer(text, json)
            : throw new CommandFailedException($"the repair is incomplete: {outcome.Fault}\n{text}");
    }
}
