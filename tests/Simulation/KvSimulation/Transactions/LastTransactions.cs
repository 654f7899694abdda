using KvHistory;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Transactions;

/// <summary>
/// After all has healed, an audit, a write of all keys and a save must succeed. They must again without one node, or
/// one zone, if the ring has the copies for that.
/// </summary>
/// <param name="perform">Lets a client carry out the requests, one after the other.</param>
internal sealed class LastTransactions(
    SimulationWorld world, Cluster cluster, RunOptions options, History history,
    Action<IEnumerable<PlannedRequest>> perform)
{
    private const int FirstNumber = 9_500_000;

    private static readonly TimeSpan UntilTheEnd = TimeSpan.FromDays(1);

    private readonly SimulationRandom _chance = world.Random("last transactions");
    private int _number = FirstNumber;

    private TimeSpan Timeout => TimeSpan.FromSeconds(10) + (2 * options.IntentDelay);

    /// <param name="keys">Of one generation.</param>
    /// <param name="copies">Of each key.</param>
    public void Run(IReadOnlyList<string> keys, int copies)
    {
        perform(Requests(keys));
        if (copies < 3)
            return;
        List<Machine> victims = Fleet.Pick(cluster.Zones.MayFail(copies), Pick()) is { } zone
            ? [.. zone]
            : [Fleet.Pick(cluster.Members, Pick())!];
        history.Add(new Event(world.Ticks, $"drill: {string.Join(" ", victims.Select(one => $"n{one.Number}"))} down"));
        cluster.Reached.Add("progress: transactions without a node");
        victims.ForEach(machine => machine.LosePower(UntilTheEnd));
        world.RunFor(options.Latencies.Recovery);
        perform(Requests(keys));
        victims.ForEach(machine => machine.StartUnlessRunning());
    }

    private List<PlannedRequest> Requests(IReadOnlyList<string> keys) =>
    [
        OnAll(OperationKind.Get, keys),
        OnAll(OperationKind.Put, keys),
        new PlannedSave(
            _number++, TimeSpan.Zero, LastRequests.WriterOf(options), Pick() % options.Machines,
            TransactionKeys.PrefixOf(keys[0]), PageSize: 5, Timeout)
        {
            MustSucceed = true,
        },
    ];

    private PlannedTransaction OnAll(OperationKind kind, IReadOnlyList<string> keys) => new(
        _number++, TimeSpan.Zero, LastRequests.WriterOf(options), Pick() % options.Machines,
        [.. keys.Select(key => new PlannedStep(kind, key))], Timeout)
    {
        MustSucceed = true,
    };

    private int Pick() => _chance.Next(MemberChange.Picks);
}
