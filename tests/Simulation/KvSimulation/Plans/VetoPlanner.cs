using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws runs of five to nine nodes, in which two nodes at a time are lost to a coordinator while transactions and
/// saves go on. They own the list of views, or else perhaps an image. If they are killed, only a save that began
/// earlier can meet a veto. If they are merely cut off from the coordinator, saves race with its vetoes.
/// </summary>
internal sealed class VetoPlanner
{
    private const int Outages = 3;
    private const int Races = 5;

    private static readonly string Prefix = TransactionKeys.PrefixOf(0);
    private static readonly string[] Keys =
        [.. TransactionKeys.Mixed.Concat(TransactionKeys.Names).Select(name => Prefix + name)];

    private static readonly int[] PageSizes = [1, 2, 10];
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Race = TimeSpan.FromSeconds(1);

    /// <summary>In this time, all nodes have noticed a fault or its end.</summary>
    private static readonly TimeSpan Notice = TimeSpan.FromSeconds(3);

    /// <summary>Nine nodes take several rounds of gossip to found their ring. A transaction waits for that.</summary>
    private static readonly TimeSpan Founding = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan Outage = Notice + ((1 + Races) * Race);
    private static readonly TimeSpan Period = Outage + (2 * Notice);

    private readonly SimulationRandom _chance;
    private readonly RunOptions _options;
    private readonly HashRing _ring;
    private int _number;

    /// <param name="nodes">Null = drawn.</param>
    /// <param name="set">Keys of the nodes' configuration.</param>
    public VetoPlanner(ulong seed, int? nodes = null, string[]? set = null)
    {
        _chance = new SimulationRandom(seed, "vetoes");
        var drawn = 5 + _chance.Next(5);
        _options = new RunOptions
        {
            Seed = seed,
            Length = Founding + (Outages * Period),
            Nodes = nodes ?? drawn,
            Faults = FaultKinds.Crash | FaultKinds.Partition,
            Conditions = ConditionUse.Mixed,
            Transactions = true,
            Set = ["kv.cluster.enabled = off", .. set ?? []],
        };
        _ring = HashRing.Of([.. Nodes.Select(RunOptions.AddressOf)]);
    }

    private enum Role
    {
        Coordinator,
        Rival,
        EarlySaver,
        Saver,
    }

    private IEnumerable<int> Nodes => Enumerable.Range(0, _options.Nodes);

    public Plan Plan()
    {
        var elements = Enumerable.Range(0, Outages).SelectMany(outage => OutageAt(Founding + (outage * Period)));
        return new Plan(_options, [.. elements.OrderBy(element => element.At)]);
    }

    private IEnumerable<PlanElement> OutageAt(TimeSpan start)
    {
        var candidates = _chance.Chance(0.6) ? OwnersOf(HiddenKeys.Views) : Nodes;
        var victims = Shuffled(candidates)[..2];
        var others = Shuffled(Nodes.Except(victims));
        var (coordinator, rival) = (others[0], others[1]);
        var keys = Array.FindAll(Keys, key => victims.Except(OwnersOf(Key.Of(key))).Any());
        var isKilled = _chance.Chance(0.3);
        // Leaves no intent, whose slot might lose its majority.
        yield return Write(start, Role.Coordinator, coordinator, Keys) with { MustSucceed = true };
        // Its pages are due only after the outage.
        yield return Save(start + (Race / 2), Role.EarlySaver, coordinator) with
        {
            PageSize = Keys.Length,
            Pause = (Outage + Notice) / 2,
        };
        Fault[] faults = isKilled
            ? [.. victims.Select(node => new Crash(node))]
            : [new Cut([coordinator], victims, BothWays: true)];
        foreach (var fault in faults)
            yield return new PlannedFault(-++_number, start + Race, Outage, fault);
        if (keys.Length == 0)
            yield break;
        // Half of these begin before their node has noticed the outage.
        var first = start + Race + (_chance.Chance(0.5) ? Notice : Race / 100);
        yield return Write(first, Role.Coordinator, coordinator, keys) with { MustSucceed = true };
        foreach (var race in Enumerable.Range(2, Races).SelectMany(RaceAt))
            yield return race;

        IEnumerable<PlannedRequest> RaceAt(int race)
        {
            var at = start + Notice + (race * Race);
            if (!isKilled)
                yield return Save(Soon(at), Role.Saver, coordinator);
            yield return Write(Soon(at), Role.Coordinator, coordinator, Shuffled(keys).Take(2));
            if (_chance.Chance(0.6))
                yield return Write(Soon(at), Role.Rival, rival, Shuffled(keys).Take(2));
        }
    }

    private PlannedTransaction Write(TimeSpan at, Role role, int node, IEnumerable<string> keys) =>
        new(++_number, at, (int)role, node, [.. keys.Select(key => new PlannedStep(OperationKind.Put, key))], Timeout);

    /// <summary>A save uses its node and the next one, and neither must be the coordinator.</summary>
    private PlannedSave Save(TimeSpan at, Role role, int coordinator)
    {
        var node = (coordinator + 1 + _chance.Next(_options.Nodes - 2)) % _options.Nodes;
        var pageSize = PageSizes[_chance.Next(PageSizes.Length)];
        return new PlannedSave(++_number, at, (int)role, node, Prefix, pageSize, Timeout)
        {
            Pause = _chance.Between(TimeSpan.Zero, Race / 8),
        };
    }

    private TimeSpan Soon(TimeSpan at) => at + _chance.Between(TimeSpan.Zero, 0.4 * Race);

    private IEnumerable<int> OwnersOf(Key key)
    {
        var owners = _ring.Owners(key.Partition, _options.Copies).AsSpan().ToArray();
        return Nodes.Where(node => Array.Exists(owners, owner => owner.Address == RunOptions.AddressOf(node)));
    }

    private List<T> Shuffled<T>(IEnumerable<T> items) => [.. items.OrderBy(_ => _chance.NextDouble())];
}
