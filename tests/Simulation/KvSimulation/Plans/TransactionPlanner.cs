using System.Globalization;
using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws races for the <see cref="TransactionKeys"/>: a few transactions, single requests and listings begin within
/// the time that one transaction takes. Before some races a save begins.
/// </summary>
internal sealed class TransactionPlanner(RunOptions options)
    : OperationPlanner(options, "transactions", FirstNumber, options.IsCalm ? 1 : options.Members is null ? 1.5 : 3)
{
    public const int Clients = Racers + Savers;

    private const int Racers = 6;
    private const int Savers = 2;
    private const int FirstNumber = 8_000_000;

    /// <summary>Each key adds to every listing, so a long run pauses between its generations.</summary>
    private const int MostGenerations = 12;

    /// <summary>Of a counter: each request has a power of two, and the checkers try the sums of unknown ones.</summary>
    private const int Powers = 20;

    private static readonly TimeSpan Generation = TimeSpan.FromSeconds(40);

    /// <summary>A run keeps to a few kinds of keys, so that its races follow each other closely.</summary>
    private static readonly IReadOnlyList<string>[][] Themes =
    [
        [TransactionKeys.Mixed],
        [TransactionKeys.Mixed, TransactionKeys.Mixed, [TransactionKeys.Counter]],
        [TransactionKeys.Accounts, TransactionKeys.Names],
        [TransactionKeys.Mixed, TransactionKeys.Accounts, TransactionKeys.Names],
    ];

    private int _number = FirstNumber;
    private int _power;
    private string _prefix = "";

    private int FirstClient => Options.AllClients - (Options.HasHeldLease ? LeasePlanner.Clients : 0) - Clients;

    private StepPlanner Steps => new(Chance, _prefix);

    private TimeSpan Length => Options.Latencies.Transaction;

    /// <summary>Whether the seed has transactions, if nobody says and its other options allow them.</summary>
    public static bool IsDrawn(ulong seed) => new SimulationRandom(seed, "use of transactions").Chance(0.42);

    public List<PlannedRequest> Requests()
    {
        var (requests, themes) = (new List<PlannedRequest>(), Themes[Chance.Next(Themes.Length)]);
        var generations = Math.Clamp((int)(Options.Length / Generation), 1, MostGenerations);
        var span = Options.Length / generations;
        for (var generation = 0; generation < generations; generation++)
        {
            (_prefix, _power) = (TransactionKeys.PrefixOf(generation), 0);
            var end = (span * generation) + (span < 2 * Generation ? span : Generation) - Length;
            for (var at = (span * generation) + NextPause(); at < end; at += NextPause() + (Length / 3))
                requests.AddRange(Race(at, themes[Chance.Next(themes.Length)]));
        }

        return requests;
    }

    private List<PlannedRequest> Race(TimeSpan at, IReadOnlyList<string> names)
    {
        List<PlannedRequest> race = Chance.Chance(0.15) ? [Save(at)] : [];
        var spread = Chance.Chance(0.3) ? Length / 20 : Length;
        for (var racers = 1 + Chance.Next(Options.IsCalm ? 2 : 4); racers > 0; racers--)
        {
            var number = _number++;
            var drawn = Draw(number, at + Chance.Between(TimeSpan.Zero, spread), FirstClient + (number % Racers));
            if (names is [TransactionKeys.Counter] && _power < Powers)
                race.Add(OfCounter(drawn));
            else
                race.AddRange(Of(drawn, names));
        }

        var awaitsSwitch = Options.Members is not null && Chance.Chance(0.3);
        return race.ConvertAll(request => request with { AwaitsSwitch = awaitsSwitch });
    }

    /// <param name="drawn">Gives the request its number, time, client, node and timeout.</param>
    private List<PlannedRequest> Of(PlannedOperation drawn, IReadOnlyList<string> names) => Chance.Next(20) switch
    {
        < 9 when names == TransactionKeys.Accounts => [Transaction(drawn, Steps.Transfer())],
        < 9 when names == TransactionKeys.Names => [Transaction(drawn, Steps.Rename())],
        < 9 => [Transaction(drawn, Steps.Mix())],
        < 11 => [Transaction(drawn, Steps.Audit(names))],
        < 12 => [Listing(drawn)],
        < 15 => Gets(drawn, names),
        _ when names == TransactionKeys.Mixed => [Write(drawn, Steps.Some(names, 1)[0])],
        < 17 => [Transaction(drawn, Steps.Audit(names))],
        _ => Gets(drawn, names),
    };

    private PlannedRequest OfCounter(PlannedOperation drawn)
    {
        var (key, amount) = (_prefix + TransactionKeys.Counter, 1L << _power++);
        var value = amount.ToString(CultureInfo.InvariantCulture);
        var single = drawn with { By = amount, Value = value, Retries = 0 };
        return Chance.Next(10) switch
        {
            < 4 => Transaction(drawn, [Steps.On(key) with { Value = value }, Steps.On(_prefix + "x")]),
            < 8 => Alone(single, OperationKind.Add, key),
            < 9 => Alone(single, OperationKind.Expire, key),
            _ => Write(single, key),
        };
    }

    /// <summary>Some run out of time, or lose their client, in the middle of the protocol.</summary>
    private PlannedTransaction Transaction(PlannedOperation drawn, List<PlannedStep> steps)
    {
        var usual = drawn.Timeout * (Options.IsCalm ? TransactionRequest.Deadlines : 2);
        var timeout = Chance.Chance(0.08) ? Chance.Between(Length / 10, Length) : usual;
        var planned = new PlannedTransaction(drawn.Number, drawn.At, drawn.Client, drawn.Node, steps, timeout);
        return Chance.Chance(0.04) ? planned with { Patience = Chance.Between(TimeSpan.Zero, Length) } : planned;
    }

    private List<PlannedRequest> Gets(PlannedOperation drawn, IReadOnlyList<string> names)
    {
        var keys = Steps.Some(names, Options.HasBatches && Chance.Chance(0.5) ? names.Count : 1);
        var get = Alone(drawn, OperationKind.Get, keys[0]) with { Batch = keys.Count > 1 ? drawn.Number : null };
        return [get, .. keys.Skip(1).Select(key => get with { Number = _number++, Key = key })];
    }

    private PlannedOperation Write(PlannedOperation drawn, string key) =>
        Alone(drawn, Chance.Chance(0.75) ? OperationKind.Put : OperationKind.Delete, key) with
        {
            Condition = Steps.DrawCondition() is var condition and not PlannedCondition.LatestValue
                ? condition
                : PlannedCondition.LatestTag,
        };

    /// <summary>Those with the usual timeout soon abort a transaction; the others have time to wait for it.</summary>
    private PlannedOperation Alone(PlannedOperation drawn, OperationKind kind, string key)
    {
        var longer = Chance.Chance(0.5) ? Options.IntentDelay : TimeSpan.Zero;
        return drawn with
        {
            Kind = kind,
            Key = key,
            Quorum = Quorum.Majority(Options.Copies),
            UsesDefaults = true,
            Timeout = drawn.Timeout + longer,
            Patience = drawn.Patience + longer,
            TimeToLive = Steps.DrawTimeToLive(kind, key),
        };
    }

    private PlannedRange Listing(PlannedOperation drawn) => new(
        drawn.Number, drawn.At, drawn.Client, drawn.Node, IsCluster: true, _prefix,
        $"{KeyPrefix.Of(_prefix).End}", Limit: null, Chunks: null)
    {
        Timeout = Options.RangeTimeout,
        PageSize = 2 + Chance.Next(8),
    };

    /// <summary>Its view opens just before the race or during it, and may stay open for the next few.</summary>
    private PlannedSave Save(TimeSpan at)
    {
        var number = _number++;
        var prefix = _prefix + (Chance.Chance(0.15) ? TransactionKeys.AccountPrefix : "");
        var start = Chance.Between(at > Length ? at - Length : TimeSpan.Zero, at + Length);
        var pause = Chance.Chance(0.5) ? Length : TimeSpan.FromMilliseconds(700);
        return new PlannedSave(
            number, start, FirstClient + Racers + (number % Savers), Chance.Next(Options.Machines), prefix,
            PageSize: 1 + Chance.Next(3), Options.RangeTimeout)
        {
            Pause = Chance.Between(TimeSpan.Zero, pause),
            ClosedAfter = Chance.Chance(0.25) ? Chance.Between(TimeSpan.Zero, 2 * pause) : null,
        };
    }
}
