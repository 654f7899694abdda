namespace KvSimulation.Overload;

/// <summary>Draws overload plans. Larger rings get slow disks and large values, which keeps their runs cheap.</summary>
internal static class OverloadProfile
{
    /// <summary>In a smaller ring, every majority has a replica of the flood's keys.</summary>
    private const int LeastForFewKeys = 5;

    private static readonly FloodKind[] Kinds = [FloodKind.Plain, .. Enum.GetValues<FloodKind>()];

    /// <param name="nodes">Null = drawn.</param>
    /// <param name="kinds">The kinds of flood to draw from; none = all that fit the ring.</param>
    public static OverloadPlan Of(ulong seed, int? nodes = null, params FloodKind[] kinds)
    {
        var chance = new SimulationRandom(seed, "overload");
        var drawn = chance.Chance(0.01) ? 30 : Draw(3, 3, 3, 3, 3, 4, 5, 7);
        var ring = nodes ?? drawn;
        ArgumentOutOfRangeException.ThrowIfLessThan(ring, OverloadPlan.Copies, nameof(nodes));
        var size = ring == 3 ? Draw(100, 4_000, 16_000, 16_000, 40_000, 100_000, 250_000) : Draw(40_000, 100_000);
        var stall = Draw(0, 0, 0, 2, 4);
        // Retries alone can keep a ring down after a stall.
        var isWithinCapacity = stall > 0 && chance.Chance(0.4);
        var plan = new OverloadPlan(seed)
        {
            Nodes = ring,
            BytesPerSecond = ring > 4 || size < 16_000 ? 2e6 : Draw(2e6, 3e6, 5e6),
            PerEntry = TimeSpan.FromMilliseconds(1),
            Sync = TimeSpan.FromMilliseconds(Draw(0, 2, 10, 40)),
            RoundTrip = TimeSpan.FromMilliseconds(Draw(0, 0, 2, 20, 100, 300)),
            SlowNode = chance.Chance(0.2) ? chance.Next(ring) : null,
            Kind = Draw(KindsFor(nodes, kinds)),
            ValueSize = size,
            UsesAllNodes = chance.Chance(0.6),
            Factor = isWithinCapacity ? 0.6 : Draw(1.5, 3, 10),
            Tries = isWithinCapacity ? 3 : Draw(1, 3),
            Stall = TimeSpan.FromSeconds(stall),
        };
        return plan.Kind switch
        {
            FloodKind.Batches => plan with { Operations = Math.Min(Draw(4, 32, 256), 500_000 / (size + 2_000) + 1) },
            FloodKind.Reads => plan with
            {
                Nodes = nodes ?? OverloadPlan.Copies,
                SlowNode = plan.SlowNode % OverloadPlan.Copies,
                ValueSize = 0,
                Factor = Draw(1.5, 3, 5),
                Stall = TimeSpan.Zero,
            },
            FloodKind.FewKeys => plan with
            {
                Nodes = nodes ?? Draw(7, 7, 9, 12),
                BytesPerSecond = 2e6,
                SlowNode = null,
                // Over long links, rivals from many nodes miss their deadlines even without overload.
                RoundTrip = plan.UsesAllNodes ? plan.RoundTrip / 20 : plan.RoundTrip,
                ValueSize = Draw(8_000, 8_000, 40_000, 100_000),
            },
            _ => plan,
        };

        T Draw<T>(params T[] values) => values[chance.Next(values.Length)];
    }

    private static FloodKind[] KindsFor(int? nodes, FloodKind[] wanted)
    {
        var fitting = Kinds.Where(kind => kind != FloodKind.FewKeys || nodes is null or >= LeastForFewKeys);
        return fitting.Where(kind => wanted.Length == 0 || wanted.Contains(kind)).ToArray() is { Length: > 0 } kinds
            ? kinds
            : throw new ArgumentException($"a flood on a few keys needs {LeastForFewKeys} nodes", nameof(nodes));
    }
}
