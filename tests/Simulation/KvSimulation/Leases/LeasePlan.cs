namespace KvSimulation.Leases;

/// <summary>
/// Draws a run in which clients hold leases and send deadlines, while one, most or all nodes are interrupted. The
/// interruptions come one after the other, so that the plan tells exactly how wrong ring time may be.
/// </summary>
internal sealed class LeasePlan
{
    private const int Count = 6;

    /// <summary>Of the stories that begin at each end of an interruption.</summary>
    private const int Burst = 6;

    private static readonly TimeSpan MeanPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(1);
    private static readonly int[] Sizes = [3, 3, 3, 3, 3, 5, 5, 1];
    private static readonly int[] RoundTrips = [0, 0, 10, 40];

    private static readonly InterruptionKind[] Kinds =
    [
        InterruptionKind.HeldLinks, InterruptionKind.HeldLinks, InterruptionKind.HeldLinks, InterruptionKind.Pause,
        InterruptionKind.Suspension, InterruptionKind.Suspension, InterruptionKind.Suspension,
        InterruptionKind.Standstill, InterruptionKind.Standstill,
    ];

    private readonly SimulationRandom _chance;
    private readonly List<Interruption> _interruptions = [];
    private readonly List<(TimeSpan At, int Node)> _stories = [];

    /// <param name="nodes">Null = drawn.</param>
    public LeasePlan(ulong seed, int? nodes = null)
    {
        Seed = seed;
        _chance = new SimulationRandom(seed, "leases");
        var drawn = Draw(Sizes);
        Nodes = nodes ?? drawn;
        RoundTrip = TimeSpan.FromMilliseconds(Draw(RoundTrips));
        Skew = TimeSpan.FromMilliseconds(_chance.Chance(0.5) ? 0 : 10);
        Length = 2 * Lead;
        AddStories(TimeSpan.Zero, Length);
        while (_interruptions.Count < Count)
            Add(DrawInterruption());
    }

    public ulong Seed { get; }

    public int Nodes { get; }

    /// <summary>Is added to each link.</summary>
    public TimeSpan RoundTrip { get; }

    /// <summary>The most that a right wall clock is wrong by.</summary>
    public TimeSpan Skew { get; }

    public TimeSpan Length { get; private set; }

    /// <summary>Keys of the nodes' configuration.</summary>
    public IReadOnlyList<string> Set { get; init; } = [];

    public IReadOnlyList<Interruption> Interruptions => _interruptions;

    /// <summary>When each of the <see cref="LeaseStories"/> begins, and at which node.</summary>
    public IReadOnlyList<(TimeSpan At, int Node)> Stories => _stories;

    private Interruption DrawInterruption()
    {
        var kind = Draw(Kinds);
        var first = _chance.Next(Nodes);
        var count = kind == InterruptionKind.HeldLinks ? 1 : Draw([1, 1, (Nodes / 2) + 1, Nodes]);
        var seconds = kind switch
        {
            InterruptionKind.HeldLinks => Between(0.3, 0.9),
            InterruptionKind.Pause => Between(300, 1200),
            _ => _chance.Chance(0.6) ? Between(0.2, 15) : Between(15, 9 * 3600),
        };
        int[] nodes = [.. Enumerable.Range(first, count).Select(node => node % Nodes)];
        return new Interruption(kind, nodes, Length, TimeSpan.FromSeconds(seconds))
        {
            Correction = TimeSpan.FromSeconds(kind == InterruptionKind.Standstill ? Between(0.3, 4) : 0),
        };
    }

    private void Add(Interruption one)
    {
        _interruptions.Add(one);
        Length = one.End + one.Correction + Interruption.Probes + Lead;
        AddStories(one.At, one.IsLong ? one.At + Interruption.Edge : one.End);
        AddStories(one.IsLong ? one.End - Interruption.Edge : one.End, Length);
        var moment = TimeSpan.FromMilliseconds(100);
        for (var story = 0; story < Burst; story++)
        {
            var node = Draw(one.Nodes);
            var start = one.StopsClocks && story > 0 ? one.At : one.At - (Lead / 2);
            _stories.Add((_chance.Between(start, start + (Lead / 2)), node));
            // Some wait for the node, and some arrive before it has probed its peers.
            _stories.Add(one.StopsClocks
                ? (_chance.Between(one.End - moment, one.End + moment), node)
                : (_chance.Between(one.At - (Lead / 2), one.At), _chance.Next(Nodes)));
            // These leases meet the jump with which the wall clocks are corrected.
            if (one.Kind == InterruptionKind.Standstill)
                _stories.Add((one.End + one.Correction - ((story + 1) * moment / 2), node));
        }
    }

    private void AddStories(TimeSpan from, TimeSpan until)
    {
        for (var at = from; (at += _chance.Between(TimeSpan.Zero, 2 * MeanPause)) < until;)
            _stories.Add((at, _chance.Next(Nodes)));
    }

    /// <summary>Each order of magnitude is as likely as the others.</summary>
    private double Between(double least, double most) => least * Math.Pow(most / least, _chance.NextDouble());

    private T Draw<T>(IReadOnlyList<T> choices) => choices[_chance.Next(choices.Count)];
}
