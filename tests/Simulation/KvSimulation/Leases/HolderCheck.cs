using KvHistory;
using KvSimulation.Clients;

namespace KvSimulation.Leases;

/// <summary>
/// Judges leases by their holders' monotonic clocks, which stand still when all nodes' do, as in a laptop's VM. The
/// jump of ring time that follows must give no lease a second holder, and nothing but a jump may delay a rival.
/// Times count from the start of the load.
/// </summary>
internal sealed class HolderCheck(LeasePlan plan, RingTimeBounds bounds)
{
    /// <summary>The longest delay that docs/use/guarantees.md promises, and allows.</summary>
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMinutes(1);

    /// <summary>A smaller jump counts as an error between clocks.</summary>
    private static readonly TimeSpan LeastJump = TimeSpan.FromMilliseconds(100);

    private readonly List<Call> _writes = [];

    public IEnumerable<string> Objections => [.. SecondHolders(), .. NeedlessDelays()];

    /// <summary>How many writes a jump has delayed.</summary>
    public int Delays => _writes.Count(write => write.WasDelayed);

    public void Observe(LeaseCall call, Operation operation, Answer answer, TimeSpan start, TimeSpan end)
    {
        if (operation.IsWrite)
            _writes.Add(new Call(operation, call.TimeToLive, start, end, answer.HasExpiredEarly));
    }

    /// <summary>Until then ring time may jump because of the interruption.</summary>
    private static TimeSpan SettledAt(Interruption one) => one.End + one.Correction + Interruption.Probes;

    /// <returns>Null unless it is certain which write the rival has replaced.</returns>
    private static Call? Replaced(Call rival, IEnumerable<Call> ofKey)
    {
        var earlier = ofKey.Where(one => one != rival && one.Operation.MayApply && one.Start <= rival.End).ToList();
        return earlier.TrueForAll(one => one.Operation.IsAcknowledged)
            ? earlier.Where(one => one.Operation.Version < rival.Operation.Version).MaxBy(one => one.Operation.Version)
            : null;
    }

    private IEnumerable<string> SecondHolders() =>
        from ofKey in _writes.GroupBy(write => write.Operation.Key)
        from rival in ofKey
        where rival.Operation.IsAcknowledged && rival.Operation.Condition == Precondition.Absent
        let held = Replaced(rival, ofKey)
        where held is not null && IsStillHeld(held, rival.End)
        select $"{ofKey.Key}: a jump of the clocks has given a lease two holders:"
            + $"\n  {held.Operation}\n  {rival.Operation}";

    private bool IsStillHeld(Call grant, TimeSpan at)
    {
        var stops = plan.Interruptions.Where(one => one.StopsClocks && one.At <= at && SettledAt(one) >= grant.Start);
        // Where some clocks have run on, the other checkers judge by those.
        if (grant.Life is not { } life || !stops.Any() || stops.Any(one => one.Nodes.Count < plan.Nodes))
            return false;
        var stood = stops.Sum(one => Math.Max(
            0, Math.Min(one.End.Ticks, at.Ticks) - Math.Max(one.At.Ticks, grant.Start.Ticks)));
        var passed = at - grant.Start - new TimeSpan(stood);
        return passed + bounds.Error + LeastJump < life && passed + Interruption.Probes < LongestDelay;
    }

    private IEnumerable<string> NeedlessDelays() =>
        from write in _writes
        where write.WasDelayed && !plan.Interruptions.Any(
            one => one.StopsClocks && one.At <= write.End && write.Start <= SettledAt(one) + LongestDelay)
        select $"{write.Operation.Key}: a write was delayed, but ring time had not jumped lately: {write.Operation}";

    private sealed record Call(Operation Operation, TimeSpan? Life, TimeSpan Start, TimeSpan End, bool WasDelayed);
}
