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
    private readonly List<Attempt> _writes = [];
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
        var listeners = _ring.Start();
        // Admission acts at certain times of day, which must not always meet the same part of a flood.
        world.RunFor(world.Random("flood's start").Between(Settling, Settling + TimeSpan.FromSeconds(5)));
        var flood = new Flood(world, plan, listeners);
        var capacity = flood.MeasureCapacity();

        var schedule = new FloodSchedule(plan, world.Now + Settling, capacity);
        var (start, end) = schedule.Whole;
        Neighbour[] neighbours = [new(world, plan, listeners[0]), new(world, plan, listeners[^1])];
        var neighboursDone = Task.WhenAll(neighbours.Select(neighbour => neighbour.Begin(end)));
        world.RunFor(start - world.Now);
        flood.Offer(plan.Factor * capacity, end);
        if (plan.HasStall)
            world.At(schedule.Stall.From.Ticks, _ring.Stall);
        while (world.Now < end)
            Observe(flood, listeners, schedule);
        world.Await(Task.WhenAll(flood.Answered, neighboursDone), Patience);
        world.RunFor(Settling);

        _writes.AddRange(flood.Attempts.Concat(neighbours.SelectMany(neighbour => neighbour.Writes)));
        var verdict = new OverloadVerdict(plan, schedule, _objections);
        verdict.JudgeFlood(flood.Attempts, capacity);
        Array.ForEach(neighbours, verdict.JudgeNeighbour);
        _notes.Add(string.Join("; ", verdict.Figures));
        verdict.JudgeData(_writes, _ring.StoredKeys());
    }

    private void Observe(Flood flood, IReadOnlyList<Listener> listeners, FloodSchedule schedule)
    {
        var before = flood.Attempts.Count;
        world.RunFor(LookInterval);
        var now = $"{world.Now.TotalSeconds:F2} s";
        _objections.AddRange(_ring.Alarms().Where(_alarms.Add).Select(alarm => $"{alarm} at {now}"));
        if (timeline is null)
            return;
        var outcomes = flood.Attempts[before..].ToLookup(attempt => attempt.Outcome);
        var windows = listeners.Select(listener => listener.Windows.Writes)
            .Select(window => $"{window.Load >> 10}/{window.Size >> 10}");
        timeline.WriteLine($"{now}{(schedule.Stall.Contains(world.Now) ? " (stall)" : "")}: "
            + $"{outcomes[Outcome.Acknowledged].Count()} written, {outcomes[Outcome.Refused].Count()} refused, "
            + $"{outcomes[Outcome.Unknown].Count()} unknown; KiB {string.Join(' ', windows)}");
    }

    private SeedReport Report()
    {
        var (faults, reached, history) = (new Tally(), new Tally(), default(TraceDigest));
        faults.Add("Stall", plan.HasStall ? 1 : 0);
        faults.Add("SlowReplica", plan.SlowNode is null ? 0 : 1);
        reached.Add($"ring of {plan.Nodes} nodes");
        reached.Add(_writes.CountBy(write => write.Outcome).ToDictionary(sum => $"{sum.Key} write", sum => sum.Value));
        foreach (var write in _writes)
        {
            history.Add((ulong)write.End.Ticks);
            history.Add((ulong)write.Outcome);
        }

        return new SeedReport
        {
            Seed = plan.Seed,
            Objections = _objections,
            Operations = _writes.Count,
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
