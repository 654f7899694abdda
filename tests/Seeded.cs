using FsCheck;

namespace Tests;

/// <summary>FsCheck with the same inputs in every run. <c>KV_PROPERTY_SEED</c> chooses others.</summary>
internal static class Seeded
{
    private static readonly Rnd Seed = new((ulong)LongRun.Number("KV_PROPERTY_SEED", 1));

    public static void Holds(this Property claim, int cases = 100) =>
        claim.Check(Config.QuickThrowOnFailure.WithMaxTest(cases).WithReplay(new Replay(Seed, null)));
}
