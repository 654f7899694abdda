namespace KvSimulation.Overload;

/// <summary>When a flood and its stall happen, and which times are judged.</summary>
internal sealed class FloodSchedule
{
    public FloodSchedule(OverloadPlan plan, TimeSpan start, double capacity)
    {
        // The first requests of the flood have had their answer by then.
        var settled = start + plan.Timeout;
        Stall = plan.HasStall ? new Period(settled, settled + plan.Stall) : default;
        Excused = plan.HasStall ? Stall with { Until = Stall.Until + OverloadPlan.Recovery } : default;
        // The window of reads begins with much room, and only late answers shrink it.
        if (plan.Kind == FloodKind.Reads)
            Excused = new Period(start, settled + OverloadPlan.Recovery);
        var from = Excused == default ? settled : Excused.Until;
        // Long enough to include one of the admission's measurements of the latency without load.
        // A slow ring needs a whole cycle of them, or a handful of writes and round trips would decide the verdict.
        var isSlow = capacity < 10 || plan.RoundTrip > TimeSpan.FromMilliseconds(100);
        Measured = new Period(from, from + TimeSpan.FromSeconds(isSlow ? 20 : 6));
        Whole = new Period(start, Measured.Until);
    }

    public Period Whole { get; }

    /// <summary>Empty without a stall.</summary>
    public Period Stall { get; }

    /// <summary>A stall or the start of a flood of reads, and the recovery. What needs a disk may then fail.</summary>
    public Period Excused { get; }

    /// <summary>The useful work is counted in this time.</summary>
    public Period Measured { get; }
}
