namespace KvSimulation.Plans;

/// <summary>How slow links and disks are throughout a run, and what time that leaves a healthy ring.</summary>
/// <param name="RoundTrip">Is added to each link of a slow node.</param>
/// <param name="Sync">Is added to each sync of a slow node's disk.</param>
/// <param name="SlowNodes">So many of the first machines are slow; null = all.</param>
internal sealed record Latencies(TimeSpan RoundTrip, TimeSpan Sync, int? SlowNodes = null)
{
    /// <summary>A read, a lift and a write with their prepares, and a ballot from a clock that was behind.</summary>
    public const int BallotRounds = 6;

    /// <summary>A write asks for the version and is restamped; a read asks again and writes back.</summary>
    public const int PlainRounds = 4;

    /// <summary>Up to nine that the client waits for, and those that open a slot, write images or repeat a ballot.
    /// </summary>
    public const int TransactionRounds = 20;

    /// <summary>A request that meets an intent waits for half of its time, and must abort and read in the rest.
    /// </summary>
    public const int IntentRounds = 18;

    /// <summary>In this time a node has given up on a silent peer.</summary>
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan QuickRound = TimeSpan.FromMilliseconds(25);

    public static Latencies None { get; } = new(TimeSpan.Zero, TimeSpan.Zero);

    public bool IsSlow => RoundTrip + Sync > TimeSpan.Zero;

    /// <summary>What they add to a round of messages, whose commit may have to wait for the one before.</summary>
    public TimeSpan Round => RoundTrip + (2 * Sync);

    /// <summary>About how long a transaction takes that nothing disturbs.</summary>
    public TimeSpan Transaction => QuickRound + (6 * Round) + (3 * RoundTrip);

    /// <summary>The <c>kv.replication.deadline</c> of a run with transactions.</summary>
    public TimeSpan DeadlineWithIntents =>
        TimeSpan.FromMilliseconds(2000 + (IntentRounds * (long)Round.TotalMilliseconds));

    /// <summary>So long after its fault or its start, a node must be of full use again.</summary>
    public TimeSpan Recovery => TimeSpan.FromSeconds(2) + (PlainRounds * Round);

    /// <summary>From milliseconds; null if neither time is given.</summary>
    public static Latencies? Given(int? roundTrip, int? sync, int? slowNodes) => (roundTrip ?? sync) is null
        ? null
        : new(TimeSpan.FromMilliseconds(roundTrip ?? 0), TimeSpan.FromMilliseconds(sync ?? 0), slowNodes);

    /// <param name="isSlow">Null = drawn.</param>
    public static Latencies Draw(RunOptions run, bool? isSlow)
    {
        var chance = new SimulationRandom(run.Seed, "latencies");
        var isDrawn = chance.Chance(run.IsCalm ? 0.6 : run.Members is null ? 0.25 : 0.08);
        if (!(isSlow ?? isDrawn))
            return None;
        (int RoundTrip, int Sync)[] choices =
            [(40, 0), (150, 0), (300, 0), (300, 0), (600, 0), (0, 30), (0, 300), (0, 400), (80, 80), (300, 300)];
        var (roundTrip, sync) = choices[chance.Next(choices.Length)];
        int? nodes = chance.Chance(0.6) ? null : 1 + chance.Next(2);
        return new Latencies(TimeSpan.FromMilliseconds(roundTrip), TimeSpan.FromMilliseconds(sync), nodes);
    }

    public bool Slows(int node) => SlowNodes is null || node < SlowNodes;

    /// <summary>The shortest deadline that a request of so many rounds fits.</summary>
    /// <param name="hasFault">Whether a minority may be faulty.</param>
    public TimeSpan Deadline(int rounds, bool hasFault) =>
        (rounds * (Round + QuickRound)) + (hasFault ? Detection : TimeSpan.Zero);

    public override string ToString() => FormattableString.Invariant(
        $"round-trip:{RoundTrip.TotalMilliseconds},sync:{Sync.TotalMilliseconds},nodes:{(object?)SlowNodes ?? "all"}");
}
