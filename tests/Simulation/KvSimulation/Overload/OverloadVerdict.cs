using KvHistory;

namespace KvSimulation.Overload;

/// <summary>Judges an overload run by what its clients have recorded.</summary>
/// <param name="objections">Gets a line for each violated guarantee.</param>
internal sealed class OverloadVerdict(OverloadPlan plan, FloodSchedule schedule, List<string> objections)
{
    private const double LeastUseful = 0.7;
    private const double MostUnknown = 0.02;
    private const double LeastServed = 0.95;

    private static readonly TimeSpan MostDelay = TimeSpan.FromMilliseconds(100);

    public List<string> Figures { get; } = [];

    /// <param name="capacity">The operations a second without overload.</param>
    public void JudgeFlood(IReadOnlyList<Attempt> attempts, double capacity)
    {
        var due = Math.Min(1, plan.Factor) * capacity;
        var useful = schedule.Measured.RateOf(attempts) / due;
        if (useful < LeastUseful)
        {
            objections.Add($"useful work {(plan.HasStall ? "after the stall" : "in the flood")} is {useful:P0} "
                + $"of {due:F1} operations a second");
        }

        // Refused retries must not dilute the share.
        var judged = attempts.Where(IsJudged).ToList();
        var requests = judged.Count(attempt => !attempt.IsRetry);
        var unknown = judged.FindAll(attempt => attempt.Outcome == Outcome.Unknown);
        if (unknown.Count > MostUnknown * requests)
            objections.Add($"{requests} writes had {unknown.Count} unknown outcomes, the last {unknown[^1]}");
        Figures.Add($"capacity {capacity:F1}/s, useful {useful:P0}, unknown {unknown.Count}/{requests}");
    }

    public void JudgeNeighbour(Neighbour neighbour)
    {
        var reads = JudgeShare(neighbour, "reads", [.. neighbour.Reads.Where(schedule.Whole.Overlaps)]);
        var writes = JudgeShare(neighbour, "writes", [.. neighbour.Writes.Concat(neighbour.Lease).Where(IsJudged)]);
        Figures.Add($"{neighbour.Name} reads {reads:P0}, writes {writes:P0}");
        if (plan.Kind == FloodKind.Reads)
            Figures[^1] += $", lookups {JudgeShare(neighbour, "lookups", neighbour.Lookups.FindAll(IsJudged)):P0}";
        if (plan.Kind == FloodKind.FewKeys)
            JudgeDelay(neighbour);
        if (!neighbour.Lease[^1].IsSuccess)
            objections.Add($"{neighbour.Name} has lost its lease: {neighbour.Lease[^1]}");
        if (neighbour.Reads.Find(read => read.Reply is NotFound) is { } missed)
            objections.Add($"a read has missed an acknowledged write: {missed}");
    }

    /// <param name="writes">No two have a key in common.</param>
    /// <param name="stored">The keys that have a value in the end.</param>
    public void JudgeData(IEnumerable<Attempt> writes, IReadOnlySet<Key> stored)
    {
        foreach (var write in writes)
        {
            if (write.IsSuccess && !write.Keys.All(stored.Contains))
                objections.Add($"an acknowledged write is lost: {write}");
            else if (write.Outcome == Outcome.Refused && write.Keys.Any(stored.Contains))
                objections.Add($"a refused write was applied: {write}");
        }
    }

    private bool IsJudged(Attempt write) => schedule.Whole.Overlaps(write) && !schedule.Excused.Overlaps(write);

    /// <summary>The neighbour's majorities are not flooded, so it should hardly notice the flood.</summary>
    private void JudgeDelay(Neighbour neighbour)
    {
        var times = neighbour.Writes.Where(IsJudged).Select(write => write.End - write.Start).Order().ToList();
        var slow = times[(int)(LeastServed * times.Count)];
        Figures[^1] += $", p95 {slow.TotalMilliseconds:F0} ms";
        // A commit may have to wait for the one before.
        if (slow > plan.RoundTrip + (2 * plan.Sync) + MostDelay)
            objections.Add($"{neighbour.Name} has waited {slow.TotalMilliseconds:F0} ms for replicas without load");
    }

    private double JudgeShare(Neighbour neighbour, string kind, List<Attempt> attempts)
    {
        var failed = attempts.FindAll(attempt => !attempt.IsSuccess);
        var share = (attempts.Count - failed.Count) / (double)Math.Max(1, attempts.Count);
        if (share < LeastServed)
            objections.Add($"{neighbour.Name} got only {share:P0} of its {kind}; last {failed.LastOrDefault()}");
        return share;
    }
}
