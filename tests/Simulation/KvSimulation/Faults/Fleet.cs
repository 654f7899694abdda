using KvHistory;
using KvHistory.Promises;
using KvNode.Membership;
using KvSimulation.Health;

namespace KvSimulation.Faults;

/// <summary>The operator's means: machines, their configuration, commands, and a record of what came of them.</summary>
internal sealed class Fleet(SimulationWorld world, Cluster cluster, History history)
{
    /// <summary>The configuration of the first members, from which all others are made.</summary>
    public NodeConfig Founding
    {
        get;
        set
        {
            field = value;
            if (value.DefaultFrom is { } copies)
                LaterDefaults.Add(copies);
        }
    } = cluster.Machines[0].Config;

    /// <summary>Each <c>default-from</c> that the operator has given all nodes since the founding.</summary>
    public HashSet<int> LaterDefaults { get; } = [];

    /// <summary>When a disk was last destroyed, in ticks; 0 = never.</summary>
    public long LastLoss { get; private set; }

    /// <summary>The ordinals of the nodes whose disks were destroyed.</summary>
    public HashSet<int> Emptied { get; } = [];

    public List<Setback> Setbacks { get; } = [];

    /// <summary>What the operator has seen that must not be.</summary>
    public SortedSet<string> Objections { get; } = new(StringComparer.Ordinal);

    public NodeConfig Alone => Founding with { Ring = [] };

    /// <summary>The machines of the members that are to stay.</summary>
    public IEnumerable<Machine> Settled => cluster.InUse.Where(
        machine => cluster.Rings.Merged.Find(machine.Address) is { Status: RingStatus.Up, IsWanted: true });

    /// <summary>
    /// Whether every node is in the ring, and knows its identity. One that looks for a ring follows whoever answers.
    /// </summary>
    public bool AllKnowTheRing => cluster.InUse.All(machine => cluster.Rings.Of(machine) is { Identity: not 0 });

    public NodeConfig Joining(Machine machine) => Alone with
    {
        Join =
        [
            .. cluster.InUse.Where(other => other != machine && cluster.Rings.Of(other) is not null)
                .Select(other => other.Address),
        ],
    };

    /// <summary>Whether the node refuses old data, since the ring has given up writes or dead nodes.</summary>
    public bool IsRightlyRefused(Machine machine) =>
        machine.StartFailure is { } failure
        && (failure.Contains("cannot be restored into this ring", StringComparison.Ordinal)
            || failure.Contains("belongs to another ring, and includes transactions", StringComparison.Ordinal))
        && (Setbacks.Count > 0 || cluster.Rings.Merged.Nodes.Any(node => node.IsDead));

    public void Note(string what) => history.Add(new Event(world.Ticks, $"operator: {what}"));

    public void GiveUp(Setback setback, string what)
    {
        Setbacks.Add(setback);
        Note(what);
        cluster.Reached.Add(what);
    }

    /// <summary>Null unless all members are whole, and agree on a ring that does not move.</summary>
    public HashRing? RingAtRest()
    {
        var ring = cluster.Rings.Merged;
        var atRest = AllKnowTheRing && RingMove.NextLayout(ring) is null && RingMove.Former(ring).IsEmpty
            && RingZones.Waiting(ring).Length == 0 && Settled.Count() == ring.Members.Length
            && Settled.All(machine => cluster.Rings.Of(machine)!.Version == ring.Version)
            && Settled.All(cluster.Rings.IsWhole);
        return atRest ? HashRing.Of(ring) : null;
    }

    /// <summary>Switches the machine off, and destroys its data.</summary>
    public void Empty(Machine machine)
    {
        LastLoss = world.Ticks;
        if (cluster.Rings.Of(machine)?.Find(machine.Address) is { } node && !Emptied.Add(node.Ordinal))
            cluster.Reached.Add("node lost its data again");
        machine.Erase();
    }

    public void Send(RingChange command, int pick) => Console(pick)?.Change(command);

    /// <summary>Asks an actor of some member.</summary>
    /// <returns>Completes with null if there is no such member, or its process ends.</returns>
    public Task<T?> Ask<T>(string actor, object question, int pick)
        where T : class => Console(pick)?.Call(node => node.AskAsync<T>(actor, question, Timeout.InfiniteTimeSpan))
        ?? Task.FromResult<T?>(null);

    /// <summary>Begins <c>pbm kv can-stop</c> on some member.</summary>
    /// <inheritdoc cref="Ask" path="/returns"/>
    public Task<Inquiry?> Inquire(int pick) =>
        Console(pick) is { } member ? Inquiry.Through(member) : Task.FromResult<Inquiry?>(null);

    /// <summary>As a part of a routine.</summary>
    public IEnumerable<string> Wait(TimeSpan length)
    {
        for (var end = world.Now + length; world.Now < end;)
            yield return "the operator waits";
    }

    public static void Start(Machine machine, NodeConfig config)
    {
        (machine.Config, machine.IsInUse) = (config, true);
        machine.StartUnlessRunning();
    }

    public static void SwitchOff(Machine machine)
    {
        machine.Erase();
        machine.IsInUse = false;
    }

    public static T? Pick<T>(IEnumerable<T> choices, int pick) =>
        choices.ToList() is { Count: > 0 } all ? all[pick % all.Count] : default;

    private Machine? Console(int pick) =>
        Pick(cluster.Members.Where(machine => !machine.Hardware.Process.IsStopped), pick);
}
