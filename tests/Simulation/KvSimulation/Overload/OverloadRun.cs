using KvHistory;
using KvSimulation.Commands;

namespace KvSimulation.Overload;

/// <summary>Measures a ring's capacity, floods it beside two modest neighbours, and has the outcome judged.</summary>
/// <param name="timeline">Gets the flood's outcomes and the nodes' windows as time passes; null = not kept.</param>
internal sealed class OverloadRun(SimulationWorld world, OverloadPlan plan, TextWriter? log, TextWriter? timeline)
{
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    private readonly LimitedRing _ring = new(world, plan, log);
    private readonly List<string> _objections = [];
    private readonly List<string> _notes = [plan.ToString()];
    private readonly List<Attempt> _attempts = [];
    private readonly HashSet<string> _alarms = [];

    public static SeedReport Of(OverloadPlan plan, TextWriter? log = null, TextWriter? timeline = null)
    {
        SeedReport report;
        using (NoContext.Enter())
        using (var world = new SimulationWorld(plan.Seed))
            report = new OverloadRun(world, plan, log, timeline).RunToEnd();
        return report with { Objections = [.. report.Objections, .. UnexpectedErrors.Take()] };
    }

    private SeedReport RunToEnd()
    {
        try
        {
            Run();
        }
        catch (SimulationException e)
        {
            _objections.Add($"the run has no end: {e.Message}");
        }
        finally
        {
            DeadMeters.Dispose();
        }

        return Report();
    }

    private void Run()
    {
        var nodes = _ring.Start();
        // Admission acts at certain times of day, which must not always meet the same part of a flood.
        world.RunFor(world.Random("flood's start").Between(Settling, Settling + TimeSpan.FromSeconds(5)));
        var keys = new FloodKeys(plan, _ring.Placement);
        var flood = new Flood(world, plan, keys, nodes);
        var capacity = flood.MeasureCapacity();

        var schedule = new FloodSchedule(plan, world.Now + Settling, capacity);
        var (start, end) = schedule.Whole;
        Neighbour[] neighbours = [new(world, plan, keys, nodes[0]), new(world, plan, keys, nodes[^1])];
        var neighboursDone = Task.WhenAll(neighbours.Select(neighbour => neighbour.Begin(end)));
        world.RunFor(start - world.Now);
        flood.Offer(plan.Factor * capacity, end);
        if (plan.HasStall)
            world.At(schedule.Stall.From.Ticks, _ring.Stall);
        while (world.Now < end)
            Observe(flood, nodes, schedule);
        world.Await(Task.WhenAll(flood.Answered, neighboursDone), Patience);
        world.RunFor(Settling);

        List<Attempt> modest = [.. neighbours.SelectMany(neighbour => neighbour.Writes)];
        _attempts.AddRange(flood.Attempts.Concat(modest));
        var verdict = new OverloadVerdict(plan, schedule, _objections);
        verdict.JudgeFlood(flood.Attempts, capacity);
        Array.ForEach(neighbours, verdict.JudgeNeighbour);
        _notes.Add(string.Join("; ", verdict.Figures));
        verdict.JudgeData(plan.Kind is FloodKind.Reads or FloodKind.FewKeys ? modest : _attempts, _ring.StoredKeys());
    }

    private void Observe(Flood flood, IReadOnlyList<Connection> nodes, FloodSchedule schedule)
    {
        var before = flood.Attempts.Count;
        world.RunFor(LookInterval);
        var now = $"{world.Now.TotalSeconds:F2} s";
        _objections.AddRange(_ring.Alarms().Where(_alarms.Add).Select(alarm => $"{alarm} at {now}"));
        if (timeline is null)
            return;
        var outcomes = flood.Attempts[before..].ToLookup(attempt => attempt.Outcome);
        var windows = nodes.Select(node => node.Machine.Listener.Admission.Windows)
            .Select(all => plan.Kind == FloodKind.Reads ? all.Reads : all.Writes)
            .Select(group => $"{group.Main.Load >> 10}/{group.Main.Size >> 10}+{(group.Load - group.Main.Load) >> 10}");
        timeline.WriteLine($"{now}{(schedule.Stall.Contains(world.Now) ? " (stall)" : "")}: "
            + $"{outcomes[Outcome.Acknowledged].Count()} served, {outcomes[Outcome.Refused].Count()} refused, "
            + $"{outcomes[Outcome.Unknown].Count()} unknown; KiB {string.Join(' ', windows)}");
    }

    private SeedReport Report()
    {
        var (faults, reached, history) = (new Tally(), new Tally(), default(TraceDigest));
        faults.Add("Stall", plan.HasStall ? 1 : 0);
        faults.Add("SlowReplica", plan.SlowNode is null ? 0 : 1);
        reached.Add($"ring of {plan.Nodes} nodes");
        reached.Add($"flood: {plan.Kind}");
        foreach (var attempt in _attempts)
        {
            reached.Add($"{attempt.Outcome} {(attempt.IsRead ? "read" : "write")}");
            history.Add((ulong)attempt.End.Ticks);
            history.Add((ulong)attempt.Outcome);
        }

        return new SeedReport
        {
            Seed = plan.Seed,
            Objections = _objections,
            Operations = _attempts.Count,
            Faults = faults.Counts,
            Reached = reached.Counts,
            Steps = world.Steps,
            History = $"{history.Value:x16}",
            Trace = world.Digest,
            Virtual = world.Now,
            Notes = _notes,
        };
    }
}
