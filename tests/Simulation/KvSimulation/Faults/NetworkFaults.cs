using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Makes links as bad as the faults say that go on.</summary>
internal sealed class NetworkFaults(SimulationWorld world, Cluster cluster)
{
    public void Set(IReadOnlyList<Plans.Fault> active)
    {
        foreach (var from in cluster.Machines)
        {
            foreach (var to in cluster.Machines)
            {
                if (from != to)
                    Set(world.Network.Link(from.Hardware, to.Hardware), from.Number, to.Number, active);
            }
        }
    }

    private void Set(SimulatedLink link, int from, int to, IReadOnlyList<Plans.Fault> active)
    {
        if (!active.OfType<Cut>().Any(cut => Separates(cut, from, to)))
            link.Unblock();
        else if (!link.IsBlocked)
            link.Block();

        link.Reset();
        if (cluster.Latencies.Slows(from) || cluster.Latencies.Slows(to))
            link.Conditions = Slower(link.Conditions, cluster.Latencies.RoundTrip / 2);
        var troubles = active.OfType<BadLink>().Where(bad => Connects(bad.One, bad.Other, from, to)).ToList();
        foreach (var bad in troubles)
            link.Conditions = Worse(link.Conditions, bad) with { Only = TargetsOf(troubles) };
        foreach (var slow in active.OfType<Congestion>().Where(slow => Connects(slow.One, slow.Other, from, to)))
            link.Conditions = Worse(link.Conditions, slow);
        foreach (var limit in active.OfType<SizeLimit>().Where(limit => limit.Nodes.Intersect([from, to]).Any()))
            link.Conditions = Worse(link.Conditions, limit);
    }

    /// <summary>Faults that overlap add up: each befalls the messages of all.</summary>
    private static Func<RemoteMessage, bool>? TargetsOf(List<BadLink> bad) => bad.Exists(one => one.Only is null)
        ? null
        : frame => MessageTally.ContentsOf(frame).Exists(sent => bad.Exists(one => one.Only == sent.GetType()));

    private static LinkConditions Slower(LinkConditions conditions, TimeSpan by) =>
        conditions with { Delay = (conditions.Delay.Least + by, conditions.Delay.Most + by) };

    private static LinkConditions Worse(LinkConditions conditions, BadLink bad) => conditions with
    {
        Delay = (conditions.Delay.Least + bad.Delay / 2, conditions.Delay.Most + bad.Delay),
        Loss = Math.Max(conditions.Loss, bad.Loss),
        Duplication = Math.Max(conditions.Duplication, bad.Duplication),
        Reordering = Math.Max(conditions.Reordering, bad.Reordering),
        ReorderingDelay = bad.Reordering > 0 ? bad.LongestHold : conditions.ReorderingDelay,
    };

    private static LinkConditions Worse(LinkConditions conditions, Congestion slow) => conditions with
    {
        BytesPerSecond = conditions.BytesPerSecond == 0
            ? slow.BytesPerSecond
            : Math.Min(conditions.BytesPerSecond, slow.BytesPerSecond),
        Queue = slow.Queue,
    };

    private static LinkConditions Worse(LinkConditions conditions, SizeLimit limit) =>
        limit.Stalls ? conditions with { StallsAbove = limit.Bytes } : conditions with { LosesAbove = limit.Bytes };

    private static bool Connects(int one, int other, int from, int to) =>
        (one, other) == (from, to) || (other, one) == (from, to);

    private static bool Separates(Cut cut, int from, int to) =>
        (cut.Senders.Contains(from) && cut.Receivers.Contains(to))
        || (cut.BothWays && cut.Senders.Contains(to) && cut.Receivers.Contains(from));
}
