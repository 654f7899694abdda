namespace KvSimulation.Plans;

/// <summary>Draws which runs have random refusals, and how many.</summary>
internal static class RefusalProfile
{
    private static readonly double[] Shares = [0.005, 0.02, 0.1];

    /// <summary>Most seeds have none: a refusal excuses requests from the checks of progress.</summary>
    public static RefusalKinds KindsOf(ulong seed) =>
        new SimulationRandom(seed, "kinds of refusals").Chance(0.3) ? RefusalKinds.Journal : RefusalKinds.None;

    /// <summary>The probability of each refusal.</summary>
    public static double ShareOf(ulong seed) =>
        Shares[new SimulationRandom(seed, "share of refusals").Next(Shares.Length)];
}
