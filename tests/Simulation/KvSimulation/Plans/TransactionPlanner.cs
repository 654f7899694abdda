using System.Globalization;
using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws races for the <see cref="TransactionKeys"/>: a few transactions, single requests and listings begin within
/// the time that one transaction takes. Before some races a save begins.
/// </summary>
internal sealed class TransactionPlanner(RunOptions options)
    : RacePlanner(options, "transactions", FirstNumber, RateOf(options) * (options.HasCrowds ? 0.6 : 1))
{
    public const int Clients = Racers + Savers;

    private const int Racers = 6;
    private const int FirstNumber = 8_000_000;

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

    private int _power;

    private int FirstClient => FirstClientOf(Options);

    public static int FirstClientOf(RunOptions run) =>
        run.AllClients - (run.HasHeldLease ? LeasePlanner.Clients : 0) - Clients;

    /// <summary>Races in a second, unless crowds take the place of some.</summary>
    public static double RateOf(RunOptions run) => run.Emphasis * (run.IsCalm ? 1 : run.Members is null ? 1.5 : 3);

    public List<PlannedRequest> Requests()
    {
        var (requests, themes) = (new List<PlannedRequest>(), Themes[Chance.Next(Themes.Length)]);
        var generations = Math.Clamp((int)(Options.Length / Generation), 1, MostGenerations);
        var span = Options.Length / generations;
        for (var generation = 0; generation < generations; generation++)
        {
            (Prefix, _power) = (TransactionKeys.PrefixOf(generation), 0);
            var end = (span * generation) + (span < 2 * Generation ? span : Generation) - Length;
            for (var at = (span * generation) + NextPause(); at < end; at += NextPause() + (Length / 3))
                requests.AddRange(Race(at, themes[Chance.Next(themes.Length)]));
        }

        return requests;
    }

    private List<PlannedRequest> Race(TimeSpan at, IReadOnlyList<string> names)
    {
        List<PlannedRequest> race = Chance.Chance(0.15) ? [Save(at, FirstClient + Racers)] : [];
        var spread = Chance.Chance(0.3) ? Length / 20 : Length;
        for (var racers = 1 + Chance.Next(Options.IsCalm ? 2 : 4); racers > 0; racers--)
        {
            var number = NextNumber();
            var drawn = Draw(number, at + Chance.Between(TimeSpan.Zero, spread), FirstClient + (number % Racers));
            if (names is [TransactionKeys.Counter] && _power < Powers)
                race.Add(OfCounter(drawn));
            else
                race.AddRange(Of(drawn, names));
        }

        var awaited = DrawSwitch(0.3);
        return race.ConvertAll(request => request with { AwaitsStep = awaited });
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
        var (key, amount) = (Prefix + TransactionKeys.Counter, 1L << _power++);
        var value = amount.ToString(CultureInfo.InvariantCulture);
        var single = drawn with { By = amount, Value = value, Retries = 0 };
        return Chance.Next(10) switch
        {
            < 4 => Transaction(drawn, [Steps.On(key) with { Value = value }, Steps.On(Prefix + "x")]),
            < 8 => Alone(single, OperationKind.Add, key),
            < 9 => Alone(single, OperationKind.Expire, key),
            _ => Write(single, key),
        };
    }
}
