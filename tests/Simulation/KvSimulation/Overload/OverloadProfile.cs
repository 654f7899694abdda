namespace KvSimulation.Overload;

/// <summary>Draws overload plans. Larger rings get slow disks and large values, which keeps their runs cheap.</summary>
internal static class OverloadProfile
{
    /// <param name="nodes">Null = drawn.</param>
    public static OverloadPlan Of(ulong seed, int? nodes = null)
    {
        var chance = new SimulationRandom(seed, "overload");
        var drawn = chance.Chance(0.01) ? 30 : Draw(3, 3, 3, 3, 3, 4, 5, 7);
        var ring = nodes ?? drawn;
        ArgumentOutOfRangeException.ThrowIfLessThan(ring, OverloadPlan.Copies, nameof(nodes));
        var size = ring == 3 ? Draw(100, 4_000, 16_000, 16_000, 40_000, 100_000, 250_000) : Draw(40_000, 100_000);
        var stall = Draw(0, 0, 0, 2, 4);
        // Retries alone can keep a ring down after a stall.
        var isWithinCapacity = stall > 0 && chance.Chance(0.4);
        return new OverloadPlan(seed)
        {
            Nodes = ring,
            BytesPerSecond = ring > 4 || size < 16_000 ? 2e6 : Draw(2e6, 3e6, 5e6),
            PerEntry = TimeSpan.FromMilliseconds(1),
            Sync = TimeSpan.FromMilliseconds(Draw(0, 2, 10, 40)),
            RoundTrip = TimeSpan.FromMilliseconds(Draw(0, 0, 2, 20, 100, 300)),
            SlowNode = chance.Chance(0.2) ? chance.Next(ring) : null,
            Kind = Draw(FloodKind.Plain, FloodKind.Plain, FloodKind.Conditional, FloodKind.Transactions),
            ValueSize = size,
            UsesAllNodes = chance.Chance(0.6),
            Factor = isWithinCapacity ? 0.6 : Draw(1.5, 3, 10),
            Tries = isWithinCapacity ? 3 : Draw(1, 3),
            Stall = TimeSpan.FromSeconds(stall),
        };

        T Draw<T>(params T[] values) => values[chance.Next(values.Length)];
    }
}
