namespace KvSimulation.Plans;

/// <summary>
/// Draws which runs have random refusals or small limits. Most have neither, since a refusal excuses requests from the
/// checks of progress.
/// </summary>
internal static class RefusalProfile
{
    private static readonly double[] Shares = [0.005, 0.02, 0.1];

    private static readonly RefusalKinds[] Further = [RefusalKinds.Space, RefusalKinds.Memory, RefusalKinds.Links];

    public static RefusalKinds KindsOf(ulong seed)
    {
        var chance = new SimulationRandom(seed, "kinds of refusals");
        return chance.Chance(0.3)
            ? Further.Where(_ => chance.Chance(0.4)).Aggregate(RefusalKinds.Journal, (kinds, kind) => kinds | kind)
            : RefusalKinds.None;
    }

    /// <summary>The probability of each refusal.</summary>
    public static double ShareOf(ulong seed) =>
        Shares[new SimulationRandom(seed, "share of refusals").Next(Shares.Length)];

    public static bool HasSmallLimits(ulong seed) =>
        new SimulationRandom(seed, "small limits").Chance(KindsOf(seed) == RefusalKinds.None ? 0.15 : 0.6);
}
