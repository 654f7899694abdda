using KvHistory;

namespace KvSimulation.Plans;

/// <summary>Draws requests that arrive at a steady rate, whether or not the earlier ones have been answered.</summary>
internal sealed class SteadyLoadPlanner(RunOptions options)
{
    /// <summary>In bytes. A message with such a value exceeds a <see cref="SizeLimit"/>.</summary>
    public const int LargeValue = 1500;

    public const string Ordinary = "ordinary";
    public const string ShortTimeout = "short-timeout";
    public const string AckOfAll = "ack-of-all";
    public const string BusyKey = "busy-key";

    private const int KeysOfANode = 8;
    private const int Rivals = 15;

    private static readonly TimeSpan CarelessInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RaceInterval = TimeSpan.FromSeconds(3);

    private readonly SimulationRandom _chance = new(options.Seed, "steady load");
    private readonly List<TimeSpan> _busyUntil = [];
    private int _number;

    /// <summary>How many the requests so far need, so that none waits for another.</summary>
    public int Clients => _busyUntil.Count;

    /// <summary>Each key begins with the name of its clients' behaviour.</summary>
    public static string BehaviourOf(string key) => key[..key.IndexOf('.', StringComparison.Ordinal)];

    /// <summary>Through every node: with a majority, the default timeout, and keys that nobody else uses.</summary>
    public IEnumerable<PlannedOperation> PlanOrdinary(TimeSpan until)
    {
        var interval = TimeSpan.FromSeconds(Draw(0.5, 1, 1, 2));
        var writeShare = Draw(0.6, 0.8, 1);
        var largeShare = Draw(0.7, 1, 1);
        var conditionShare = Draw(0, 0, 0.3, 1);
        for (var turn = 0; (turn + 1) * interval < until; turn++)
        {
            for (var node = 0; node < options.Nodes; node++)
            {
                var put = Put((turn + _chance.NextDouble()) * interval, node, KeyOf(Ordinary, node, turn));
                yield return !_chance.Chance(writeShare) ? put with { Kind = OperationKind.Get } : put with
                {
                    Value = _chance.Chance(largeShare) ? put.ValueOf(0).PadRight(LargeValue, '_') : null,
                    Condition = _chance.Chance(conditionShare) ? PlannedCondition.LatestTag : PlannedCondition.None,
                };
            }
        }
    }

    /// <summary>Requests that may fail by their clients' own doing, and outnumber a node's ordinary ones.</summary>
    public IEnumerable<PlannedOperation> PlanCareless(TimeSpan until)
    {
        var node = _chance.Next(options.Nodes);
        // On quick hardware, only a request for all replicas fails sooner than an ordinary one.
        var behaviour = options.Latencies.IsSlow ? Draw(ShortTimeout, BusyKey, AckOfAll) : AckOfAll;
        return behaviour == BusyKey ? Races(node, until) : Demanding(behaviour, node, until);
    }

    private static string KeyOf(string behaviour, int node, int turn) => $"{behaviour}.{node}.{turn % KeysOfANode}";

    private IEnumerable<PlannedOperation> Demanding(string behaviour, int node, TimeSpan until)
    {
        for (var turn = 0; turn * CarelessInterval < until; turn++)
        {
            var request = Put(turn * CarelessInterval, node, KeyOf(behaviour, node, turn)) with
            {
                Kind = Draw(OperationKind.Put, OperationKind.Get),
            };
            yield return behaviour == AckOfAll
                ? request with { Quorum = new Quorum(options.Copies, options.Copies) }
                : request with { Timeout = TimeSpan.FromMilliseconds(Draw(1, 20, 140)) };
        }
    }

    /// <summary>The condition always holds, so each rival needs a ballot of its own.</summary>
    private IEnumerable<PlannedOperation> Races(int node, TimeSpan until)
    {
        var key = KeyOf(BusyKey, node, turn: 0);
        var usesAllNodes = _chance.Chance(0.5);
        yield return Put(TimeSpan.Zero, node, key);
        for (var at = RaceInterval; at < until; at += RaceInterval)
        {
            for (var rival = 0; rival < Rivals; rival++)
            {
                var through = usesAllNodes ? rival % options.Nodes : node;
                yield return Put(at, through, key) with { Condition = PlannedCondition.Present };
            }
        }
    }

    private PlannedOperation Put(TimeSpan at, int node, string key)
    {
        var patience = options.Timeout + TimeSpan.FromSeconds(1);
        return new PlannedOperation(
            _number++, at, ReserveClient(at, at + patience), node, OperationKind.Put, key,
            Quorum.Majority(options.Copies), options.Timeout, patience, Retries: 0);
    }

    private int ReserveClient(TimeSpan from, TimeSpan until)
    {
        if (_busyUntil.TrueForAll(busy => busy >= from))
            _busyUntil.Add(TimeSpan.MinValue);
        var client = _busyUntil.FindIndex(busy => busy < from);
        _busyUntil[client] = until;
        return client;
    }

    private T Draw<T>(params T[] values) => values[_chance.Next(values.Length)];
}
