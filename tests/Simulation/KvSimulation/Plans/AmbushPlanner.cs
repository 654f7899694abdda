namespace KvSimulation.Plans;

/// <summary>Draws the faults that wait for a forward, a flush or a refill.</summary>
internal sealed class AmbushPlanner(RunOptions options)
{
    /// <summary>The mean time between two ambushes of one sort, in those between other faults.</summary>
    public const int Rarer = 5;

    private const int FirstNumber = -12_000_000;

    private readonly SimulationRandom _chance = new(options.Seed, "ambushes");
    private int _number = FirstNumber;

    public IEnumerable<PlannedFault> Plan() =>
    [
        .. options.HasCrowds ? Plan(left => new FaultAtForward(DrawKindAtForward(), left)) : [],
        .. options.HasAsyncDurability ? Plan(left => new PowerLossAfterFlush(left)) : [],
        .. options is { HasAsyncDurability: true, Members: not null }
            ? Plan(left => new PowerLossAfterRefill(left))
            : [],
    ];

    /// <param name="draw">Is given the rest of the load, after which no fault may begin.</param>
    private IEnumerable<PlannedFault> Plan(Func<TimeSpan, Ambush> draw)
    {
        for (var at = NextPause() / 2; at < options.Length; at += NextPause())
        {
            var ambush = draw(options.Length - at);
            // A pause must outlast the timeout of a forward.
            var least = TimeSpan.FromMilliseconds(ambush.Kind == FaultKinds.Pause ? 600 : 1);
            var length = _chance.Between(least, TimeSpan.FromSeconds(1.5)) + options.Latencies.Transaction;
            if (options.Faults.HasFlag(ambush.Kind))
                yield return new PlannedFault(_number--, at, length, ambush);
        }
    }

    private FaultKinds DrawKindAtForward() => FaultAtForward.Kinds[_chance.Next(FaultAtForward.Kinds.Count)];

    private TimeSpan NextPause() => Rarer * options.FaultInterval * -Math.Log(1 - _chance.NextDouble());
}
