using KvMessages.Admin;
using KvNode.Access;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What <c>kv slow</c> shows of a <see cref="SlowReport"/>.</summary>
internal static class SlowTables
{
    private static readonly string[] Header =
        ["ENDED", "NODE", "CLIENT", "OPERATION", "SIZE", "RESULT", "TOOK", "SPENT ON"];

    public static string Text(SlowReport slow)
    {
        var heard = slow.Nodes.Where(node => node.Reason is null).ToList();
        var nodes = $"{heard.Count} of {slow.Nodes.Count} nodes";
        if (slow.Requests.Count == 0)
            return $"No slow requests on {nodes}{Missing(slow)}";
        var commits = heard.OrderByDescending(node => node.CommitMs).Select(node => $"{node.Node} {node.CommitMs} ms");
        return $"The latest slow requests of {nodes}{Missing(slow)}\n"
            + $"Last commit: {string.Join(", ", commits)}\n\n{Table(slow.Requests)}";
    }

    /// <summary>A further line for each node whose requests are not shown; usually empty.</summary>
    public static string Missing(SlowReport slow) => string.Concat(
        slow.Nodes.Where(node => node.Reason is not null).Select(node => $"\nMissing: {node.Node}: {node.Reason}"));

    /// <summary>Keys come last in their rows, since one may be a kilobyte long.</summary>
    private static string Table(IReadOnlyList<SlowRequest> requests)
    {
        var hasTraces = requests.Any(request => request.Traceparent is not null);
        return TextTable.Of(
            [.. Header, .. Trace("TRACEPARENT"), "KEY"],
            requests.Select(request => (string[])
            [
                Display.Moment(request.At), request.Node,
                request.ApiKey is { } name ? $"{name} ({request.Address})" : request.Address, request.Operation,
                Display.Bytes(request.Bytes), request.Status is { } status ? $"{status}" : "cut off",
                $"{request.TookMs} ms", StepsOf(request), .. Trace(request.Traceparent ?? "-"),
                request.Key is { } key ? AccessFile.Quote(key) : "-",
            ]));

        string[] Trace(string cell) => hasTraces ? [cell] : [];
    }

    private static string StepsOf(SlowRequest request) => string.Join(
        ", ",
        request.Steps.Ranked().Where((step, rank) => rank == 0 || step.Ms > 0).Select(step =>
            step.Name == SlowSteps.Replicas && request.Awaited.Count > 0
                ? $"{step.Name} {step.Ms} ms ({string.Join(' ', request.Awaited)})"
                : $"{step.Name} {step.Ms} ms"));
}
