using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Telemetry;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> shows of moves and refills.</summary>
internal static class MoveTables
{
    private const string None = "-";

    public static string Moves(ClusterReport cluster) => TextTable.Of(
        ["NODE", "PLACE", "STAGE", "PARTITIONS", "BYTES", "TIME LEFT", "WAITS FOR"],
        cluster.Members.Select(member => (string[])[member.Address, member.Place ?? None, .. CellsOf(member)]))
        + $"\n{Summary(cluster)}{RingNotes.Verdict(cluster)}";

    /// <summary>The stage, and the progress of all nodes together; then a line for each waiting joiner.</summary>
    /// <param name="withTime">False gives a text that changes only with the progress.</param>
    public static string Summary(ClusterReport cluster, bool withTime = true)
    {
        TransferReport[] all = [.. cluster.Members.Select(member => member.Report?.Transfer).OfType<TransferReport>()];
        var silent = cluster.Members
            .Where(member => !member.IsReachable && MemberStates.Parse(member.Place) != MemberState.Dead)
            .Select(member => member.Address).ToArray();
        var stages = string.Join(" and ", all.Select(transfer => InWords(transfer.Stage)).Distinct());
        var held = string.Concat(cluster.Members.Select(member => member.WaitsFor is { } why ? $"\n{why}" : ""));
        var head = cluster switch
        {
            { Moving: false } when silent.Length > 0 => "The nodes that answer have no move, refill or cleanup",
            { Moving: false } => "No move, refill or cleanup is in progress",
            { Ring.Stage: { } stage } => $"The ring is moving: {stage}",
            _ when all.Length > 0 => $"Nodes are {stages}",
            _ when held.Length > 0 => "The move has not begun",
            _ => cluster.IsFoundingZones() ? "The new ring is about to apply its zones" : "The ring has just changed",
        };
        return head + Progress(all, withTime)
            + (silent.Length > 0 ? $"; no answer from {string.Join(", ", silent)}" : Standstill(all)) + held;

        static string InWords(string stage) => stage switch
        {
            "shedding" => "cleaning up",
            "catching-up" => "catching up",
            _ => stage,
        };
    }

    /// <summary>One node's stage and progress, for a single cell.</summary>
    public static string Brief(TransferReport? transfer) => transfer is null
        ? None
        : transfer.Stage + Progress([transfer], withTime: true) + (transfer.WaitsFor is null ? "" : ", waiting");

    public static string Plan(MovePlan plan) => string.Join('\n', (string[])
    [
        TextTable.Of(
            ["NODE", "PARTITIONS", "GAINS", "SHEDS"],
            plan.Nodes.Select(node => (string[])
            [
                node.Node, $"{node.Before} -> {node.After}", Share(node.Gains, node.GainsBytes),
                Share(node.Sheds, node.ShedsBytes),
            ])),
        $"Copies of each key: {plan.CopiesBefore} -> {plan.CopiesAfter}",
        plan.Nodes.All(node => node.Gains + node.Sheds == 0)
            ? "No data would move. Try a change with --join <address> or --leave <address>"
            : $"To copy: about {Display.Bytes(plan.Nodes.Sum(node => node.GainsBytes))}, in at least "
                + $"{Display.Duration(TimeSpan.FromSeconds(plan.LeastSeconds))} at "
                + $"{Display.Bytes(plan.MoveRate)}/s per node (kv.repair.move-rate)",
        .. plan.Warnings.Select(Warning),
    ]);

    /// <summary>The answer of a command that changes the ring.</summary>
    public static string Change(IEnumerable<string> effects, IEnumerable<string> warnings, RingState after)
    {
        var lines = effects.DefaultIfEmpty("No change: the ring already has this setting")
            .Concat(warnings.Select(Warning));
        return string.Join(
            '\n', MovePlan.IsPending(after) ? lines.Append("Follow the move with 'pbm kv moves --wait'") : lines);
    }

    public static string Warning(string text) => $"Warning: {text}";

    private static string[] CellsOf(MemberReport member) => member.Report switch
    {
        null => ["unknown", None, None, None, $"(does not answer: {member.Reason})"],
        _ when member.WaitsFor is not null => [None, None, None, None, "a zone in the ring"],
        { Transfer: { Partitions: > 0 } now } =>
        [
            now.Stage, $"{now.PartitionsDone} of {now.Partitions}",
            $"{Display.Bytes(now.BytesDone)} of {Display.Bytes(now.Bytes)}", TimeOf(now.TimeLeftMs) ?? None,
            now.WaitsFor ?? "",
        ],
        { Transfer: var idle } => [idle?.Stage ?? None, None, None, None, idle?.WaitsFor ?? ""],
    };

    private static string Progress(TransferReport[] all, bool withTime)
    {
        var partitions = all.Sum(one => one.Partitions);
        var left = TimeOf(all.Max(one => one.TimeLeftMs));
        return (partitions > 0 ? $", {100 * all.Sum(one => one.PartitionsDone) / partitions} %" : "")
            + (withTime && left is not null ? $", {left} left" : "");
    }

    /// <summary>When all nodes wait, the one with the most work left knows the cause.</summary>
    private static string Standstill(TransferReport[] all) => all.Length > 0 && all.All(one => one.WaitsFor is not null)
        ? $"; waiting for {all.MaxBy(one => one.Partitions - one.PartitionsDone)!.WaitsFor}"
        : "";

    /// <summary>Rounds up to seconds: the estimate is no better.</summary>
    private static string? TimeOf(long? milliseconds) =>
        milliseconds > 0 ? Display.Duration(TimeSpan.FromSeconds(Math.Ceiling(milliseconds.Value / 1000.0))) : null;

    private static string Share(int partitions, long bytes) =>
        partitions == 0 ? None : $"{partitions} ({Display.Bytes(bytes)})";
}
