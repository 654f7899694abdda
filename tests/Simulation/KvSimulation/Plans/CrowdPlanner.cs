using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws crowds: many transactions on a few keys, which begin within the time that a few of them take. Through one
/// node they form groups, and through several they are forwarded. A plain writer beside them overwrites their intents,
/// so that some members lose their keys, and retries take a pivot. Each request of a generation has another power of
/// two, so a sum tells which adds it contains.
/// </summary>
internal sealed class CrowdPlanner(RunOptions options)
    : RacePlanner(options, "crowds", FirstNumber, TransactionPlanner.RateOf(options) / 2)
{
    public const int Clients = Members + Writers + Savers;

    private const int Members = 12;
    private const int Writers = 2;
    private const int FirstNumber = 8_500_000;
    private const int Powers = 56;
    private const int MostPlainWrites = 20;

    /// <summary>Within how many times a transaction's length a crowd begins.</summary>
    private static readonly double[] Spreads = [0.05, 1, 1, 2, 4];

    /// <summary>A transaction with much less time shares no group.</summary>
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromMilliseconds(450);

    private Theme _theme;
    private int _power;

    private enum Theme
    {
        /// <summary>Nothing but adds writes the counters, so no other write can explain a fault away.</summary>
        Orders,

        /// <summary>Counters with every kind of write, and a register.</summary>
        Counters,

        /// <summary>Registers with every kind of write.</summary>
        Mixed,

        /// <summary>Transfers with conditions, of which most are refused for another member's write.</summary>
        Accounts,
    }

    private int FirstClient => TransactionPlanner.FirstClientOf(Options) - Clients;

    private IReadOnlyList<string> Names => _theme switch
    {
        Theme.Mixed => TransactionKeys.Mixed,
        Theme.Accounts => TransactionKeys.Accounts,
        _ => TransactionKeys.Counters,
    };

    public List<PlannedRequest> Requests()
    {
        // The ring's first intent needs every node, so most runs write it before the faults begin.
        var (requests, at) = (new List<PlannedRequest>(), Chance.Chance(0.8) ? TimeSpan.Zero : NextPause());
        for (var generation = 0; generation < MostGenerations; generation++)
        {
            (Prefix, _power) = (TransactionKeys.CrowdPrefixOf(generation), 0);
            _theme = Chance.Chance(0.85) ? (Theme)Chance.Next((int)Theme.Accounts) : Theme.Accounts;
            at = new TimeSpan(Math.Max(at.Ticks, Options.Length.Ticks / MostGenerations * generation));
            for (; _power <= Powers - Members && at + Length < Options.Length; at += NextPause() + (2 * Length))
                requests.AddRange(Crowd(at));
        }

        return requests.FindAll(request => request.At < Options.Length);
    }

    private List<PlannedRequest> Crowd(TimeSpan at)
    {
        var (node, spread) = (Chance.Next(Options.Machines), Spreads[Chance.Next(Spreads.Length)] * Length);
        var shareOfNode = Chance.Chance(0.5) ? 1 : Chance.NextDouble() / 2;
        var hasWriter = _theme is Theme.Mixed or Theme.Counters && Chance.Chance(0.7);
        var crowd = hasWriter ? PlainWrites(at, spread + (2 * Length)) : [];
        for (var left = Chance.Chance(0.15) ? 1 : 4 + Chance.Next(Members - 3); left > 0; left--)
        {
            var number = NextNumber();
            var drawn = Draw(number, at + Chance.Between(TimeSpan.Zero, spread), FirstClient + (number % Members));
            crowd.AddRange(Of(Chance.Chance(shareOfNode) ? drawn with { Node = node } : drawn, 1L << _power++));
        }

        // A view has to open while a retry is taking its pivot, and be listed before that ends.
        if (Chance.Chance(hasWriter ? 0.6 : 0.2))
        {
            crowd.Add(hasWriter && Chance.Chance(0.7)
                ? QuickSave(at) with { At = at, AwaitsPivotFor = spread + (2 * Length) }
                : QuickSave(at + Chance.Between(Length, spread + Length)));
        }

        var awaited = DrawSwitch(0.2);
        return crowd.ConvertAll(request => request with { AwaitsStep = awaited });
    }

    private List<PlannedRequest> Of(PlannedOperation drawn, long amount) => (Chance.Next(20), _theme) switch
    {
        (0, _) => Gets(drawn, Names),
        (1, Theme.Orders or Theme.Counters) => [Increment(drawn, amount)],
        (2 or 3 or 4 or 5, _) => [Member(drawn, Steps.Audit(Names))],
        (_, Theme.Orders) => [Member(drawn, Steps.Order(amount))],
        (_, Theme.Counters) => [Member(drawn, Steps.OnCounters(amount))],
        (_, Theme.Mixed) => [Member(drawn, Steps.Mix())],
        _ => [Member(drawn, Steps.Transfer())],
    };

    /// <summary>The time of some ends while their group is at work, and the others must not suffer from that.</summary>
    private PlannedTransaction Member(PlannedOperation drawn, List<PlannedStep> steps)
    {
        var timeout = Chance.Between(ShortTimeout, ShortTimeout + (3 * Length));
        return Chance.Chance(0.2)
            ? new PlannedTransaction(drawn.Number, drawn.At, drawn.Client, drawn.Node, steps, timeout)
            : Transaction(drawn, steps);
    }

    private PlannedOperation Increment(PlannedOperation drawn, long amount)
    {
        var increment = Alone(drawn with { By = amount, Retries = 0 }, OperationKind.Add, Steps.Some(Names, 1)[0]);
        return _theme == Theme.Orders ? increment with { TimeToLive = null } : increment;
    }

    /// <summary>Most go to one key. With a second one, it shows whether a pivot is read too early.</summary>
    private List<PlannedRequest> PlainWrites(TimeSpan at, TimeSpan span)
    {
        var (writes, keys) = (new List<PlannedRequest>(), _theme == Theme.Mixed && Chance.Chance(0.4) ? 2 : 1);
        for (var left = MostPlainWrites - Chance.Next(MostPlainWrites / 2); left > 0; left--)
        {
            var number = NextNumber();
            var client = FirstClient + Members + (number % Writers);
            var drawn = Draw(number, at + Chance.Between(TimeSpan.Zero, span), client);
            writes.Add(Alone(drawn, OperationKind.Put, Prefix + TransactionKeys.Mixed[Chance.Next(keys)]));
        }

        return writes;
    }

    private PlannedSave QuickSave(TimeSpan at) => Save(at, FirstClient + Members + Writers) with
    {
        Prefix = Prefix,
        PageSize = 3,
        Pause = TimeSpan.Zero,
        ClosedAfter = null,
    };
}
