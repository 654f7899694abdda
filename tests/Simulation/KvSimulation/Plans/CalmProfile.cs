namespace KvSimulation.Plans;

/// <summary>
/// Draws a run in which one node at a time fails, and recovers before the next does. Among overlapping faults, the
/// checks of progress find little to judge.
/// </summary>
internal static class CalmProfile
{
    private static readonly int[] Nodes = [3, 3, 3, 5, 5, 5, 7];

    public static RunOptions Of(ulong seed)
    {
        var (chance, plain) = (new SimulationRandom(seed, "calm profile"), Profile.Of(seed));
        return plain with
        {
            IsCalm = true,
            Length = TimeSpan.FromSeconds(18),
            Nodes = Nodes[chance.Next(Nodes.Length)],
            Clients = 3,
            Rate = 4,
            ColdKeys = 16,
            Timeout = TimeSpan.FromSeconds(2),
            Conditions = ConditionUse.Mixed,
            Watches = chance.Chance(0.7),
            // Its gossip would be much of the work.
            Settings = [.. plain.Settings, "kv.cluster.enabled = off"],
        };
    }
}
