using KvMessages.Peer;
using KvMessages.Replica;

namespace KvSimulation.Plans;

/// <summary>
/// Draws storms: every few seconds, all links hold back and lose messages at once, and the clients send all their
/// requests then. Otherwise a request is over in a few milliseconds, and seldom meets a rival while a message is late.
/// </summary>
internal sealed class StormPlanner(RunOptions options)
{
    private const int FirstNumber = -30_000_000;

    /// <summary>Requests come this many times as often during a storm as they would otherwise.</summary>
    private const int Crowding = 4;

    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1.5);

    private static readonly string[] ShortWaits =
        ["kv.replication.slow-after = 20ms", "kv.conditions.patience = 2ms", "kv.conditions.close-after = 50ms"];

    private readonly SimulationRandom _chance = new(options.Seed, "storms");
    private int _number = FirstNumber;

    /// <summary>Most runs shorten the nodes' waits, so that a late message makes its rivals go on.</summary>
    public static IReadOnlyList<string> SettingsOf(RunOptions run) => run.HasStorms && !run.Latencies.IsSlow
        ? [.. ShortWaits.Where(setting => new SimulationRandom(run.Seed, setting).Chance(0.6))]
        : [];

    /// <summary>Moves a request towards the start of its storm. Requests keep their order.</summary>
    public static PlannedRequest Crowd(PlannedRequest request)
    {
        var intoPeriod = new TimeSpan(request.At.Ticks % Period.Ticks);
        return request with { At = request.At - intoPeriod + (intoPeriod / Crowding) };
    }

    public IEnumerable<PlannedFault> Plan()
    {
        var links = Enumerable.Range(0, options.Machines)
            .SelectMany(one => Enumerable.Range(0, one), (one, other) => (one, other)).ToList();
        for (var at = TimeSpan.Zero; at < options.Length; at += Period)
        {
            var (weather, length) = (DrawWeather(), Period * One(0.3, 0.5, 0.7));
            foreach (var (one, other) in links)
            {
                var link = _chance.Chance(0.7) ? weather : DrawWeather();
                yield return new PlannedFault(_number--, at, length, link with { One = one, Other = other });
            }

            // Some requests wait for a switch too.
            if (options.MayMove && at + Period + length < options.Length)
            {
                var atSwitch = new Ambush(CodeSteps.Switch, weather, Victims.All, Period) { Count = options.Machines };
                yield return new PlannedFault(_number--, at, length / 2, atSwitch);
            }
        }
    }

    /// <summary>
    /// Most storms hit one type of message hard. That stops a protocol between two of its phases, while its rivals run
    /// at full speed.
    /// </summary>
    private BadLink DrawWeather()
    {
        var only = _chance.Chance(0.75) ? One(Targets()) : null;
        var (loss, reordering) = only is null ? (One(0, 0.03, 0.15), One(0.2, 0.5)) : (One(0, 0, 0.3), One(0.5, 0.9));
        return new BadLink(One: 0, Other: 0, loss, Duplication: 0, reordering, Delay: TimeSpan.Zero)
        {
            LongestHold = TimeSpan.FromMilliseconds(One(10, 40, 150, 600)),
            Only = only,
        };
    }

    /// <summary>The messages of the run's requests. All kinds of request depend most on writes.</summary>
    private Type[] Targets() =>
    [
        typeof(WriteReplica), typeof(WriteReplica), typeof(WriteReplica), typeof(Journaled), typeof(ReadReplica),
        typeof(Held),
        .. options.HasConditions || options.HasTransactions ? [typeof(Promised)] : Type.EmptyTypes,
        .. options.HasRanges ? [typeof(ScannedPage), typeof(ScannedPage)] : Type.EmptyTypes,
        .. options.HasWatches ? [typeof(Changes)] : Type.EmptyTypes,
        .. options.Members is null ? Type.EmptyTypes : [typeof(RingNews)],
    ];

    private T One<T>(params T[] choices) => choices[_chance.Next(choices.Length)];
}
