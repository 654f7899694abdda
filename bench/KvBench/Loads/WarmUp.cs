namespace KvBench.Loads;

/// <summary>The passes through all loads that precede a store's turns, and the rule that ends them.</summary>
internal sealed record WarmUp(IReadOnlyList<WarmUp.Pass> Passes)
{
    /// <summary>This many passes are averaged, since a single one may meet a flush or a busy machine.</summary>
    private const int Window = 3;

    /// <summary>The share by which two rates may differ, and still count as equal.</summary>
    private const double Tolerance = 0.05;

    private static readonly TimeSpan PassLength = Scale.Seconds(5);

    /// <summary>A shorter load would mostly measure the opening of its connections.</summary>
    private static readonly TimeSpan MinLoadLength = Scale.Seconds(1);

    public TimeSpan Length => LengthOf(Passes);

    public double FinalRate => MeanOfLast(Passes);

    public bool IsLevel => Passes.Count >= 2 * Window
        && Passes.TakeLast(2 * Window).All(pass => pass.Rate > 0)
        && Math.Abs(FinalRate / MeanOfLast(Passes.SkipLast(Window)) - 1) <= Tolerance;

    /// <summary>The time under load before the first pass that reached the final rate.</summary>
    public TimeSpan TimeToFinalRate => LengthOf(Passes.TakeWhile(pass => pass.Rate < (1 - Tolerance) * FinalRate));

    /// <summary>Every pass has all loads, so that the runtime has seen them all when it optimizes.</summary>
    /// <param name="run">Runs a load for this long.</param>
    /// <param name="limit">No pass begins after this much time under load.</param>
    /// <param name="tidy">Follows each pass, and does not count as time under load.</param>
    public static async Task<WarmUp> UntilLevel<TLoad>(
        IReadOnlyList<TLoad> loads, Func<TLoad, TimeSpan, Task<Turn>> run, TimeSpan limit, Func<Task> tidy)
    {
        var length = TimeSpan.FromTicks(Math.Max(PassLength.Ticks / loads.Count, MinLoadLength.Ticks));
        var warmUp = new WarmUp(Passes: []);
        do
        {
            var turns = new List<Turn>();
            foreach (var load in loads)
                turns.Add(await run(load, length));
            warmUp = new WarmUp(Passes: [.. warmUp.Passes, Pass.Of(turns)]);
            await tidy();
        }
        while (!warmUp.IsLevel && warmUp.Length < limit);

        return warmUp;
    }

    private static double MeanOfLast(IEnumerable<Pass> passes) => passes.TakeLast(Window).Average(pass => pass.Rate);

    private static TimeSpan LengthOf(IEnumerable<Pass> passes) =>
        TimeSpan.FromTicks(passes.Sum(pass => pass.Length.Ticks));

    /// <param name="Rate">The geometric mean of the loads' rates, so a slow load counts as much as a fast one.</param>
    internal readonly record struct Pass(TimeSpan Length, double Rate)
    {
        public static Pass Of(IReadOnlyList<Turn> turns) => new(
            TimeSpan.FromTicks(turns.Sum(turn => turn.Length.Ticks)),
            Math.Exp(turns.Average(turn => Math.Log(turn.Rate))));
    }
}
