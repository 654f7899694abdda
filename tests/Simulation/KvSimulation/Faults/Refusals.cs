using KvNode.Lifecycle;
using KvNode.Logging;
using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>
/// Decides when the nodes refuse for lack of a capacity, and tells the checks of progress. While the clients run, they
/// do so at their limits and at random. Before and afterwards shrunk limits refuse nothing, so that the ring must heal.
/// </summary>
internal sealed class Refusals(SimulationWorld world, Cluster cluster, RunOptions options)
{
    /// <summary>Writes of one key seldom overlap, and only a refusal among them can reorder them.</summary>
    private const double ShareBehindSameKey = 0.35;

    /// <summary>Few writes are deferred.</summary>
    private const double ShareOfDeferrals = 0.1;

    /// <summary>A request to a replica passes about so many of the links' limits.</summary>
    private const int LimitsOfLinks = 3;

    /// <summary>The probability of each refusal, of which a run draws one.</summary>
    private static readonly double[] Shares = [0.005, 0.02, 0.1];

    private readonly SimulationRandom _chance = world.Random("refusals");
    private readonly double _share = Shares[world.Random("share of refusals").Next(Shares.Length)];
    private TimeSpan _until;

    /// <summary>Whether the run has random refusals or small limits.</summary>
    public bool ArePossible => options.Refusals != RefusalKinds.None || options.HasSmallLimits;

    /// <summary>The load begins now.</summary>
    public void Begin() => _until = world.Now + options.Length;

    /// <returns>Null if the node is to run as in production.</returns>
    public IShortages? Of(SimulatedNode hardware) =>
        ArePossible ? new NodeShortages(this, cluster.MachineAt(hardware.Name).Number) : null;

    /// <summary>The running node takes the path. That is an excuse only if the run has given it a cause.</summary>
    public void Observe(RarePath path)
    {
        if (path is not (RarePath.StateFull or RarePath.StepQueued))
            return;
        var machine = cluster.MachineAt(SimulatedProcess.Running!.Node!.Name);
        if (path == RarePath.StateFull ? machine.Disk.WasEverBad : options.HasSmallLimits)
            cluster.Health.NoteRefusal(machine.Number, key: null);
    }

    private bool JournalRefuses(int node, Key key, IEnumerable<Entry> pending, bool isFull)
    {
        var cause = pending.Any(entry => entry.Key.Equals(key))
            ? new Cause("journal queue, behind a write of its key", RefusalKinds.Journal, ShareBehindSameKey)
            : new Cause("journal queue", RefusalKinds.Journal, _share);
        return Refuses(node, cause, key, isFull);
    }

    private Cause CauseOf(Shortage shortage) => shortage switch
    {
        Shortage.DiskSpace => new("disk space", RefusalKinds.Space, _share),
        Shortage.ClientMemory => new("clients' memory", RefusalKinds.Memory, _share),
        Shortage.PeerMemory => new("peers' memory", RefusalKinds.Memory, _share),
        Shortage.DeferredWrites => new("deferred writes", RefusalKinds.Memory, ShareOfDeferrals),
        Shortage.RequestsInFlight => new("requests in flight", RefusalKinds.Links, _share / LimitsOfLinks),
        Shortage.RoomForRequest => new("link backed up, request", RefusalKinds.Links, _share / LimitsOfLinks),
        Shortage.RoomForAnswer => new("link backed up, answer", RefusalKinds.Links, _share / LimitsOfLinks),
        Shortage.RepliesInFlight => new("replies in flight", RefusalKinds.Links, _share / LimitsOfLinks),
        _ => throw new ArgumentOutOfRangeException(nameof(shortage)),
    };

    private bool Refuses(int node, Cause cause, Key? key, bool isAtLimit)
    {
        if (world.Now >= _until)
            return isAtLimit && !options.HasSmallLimits;
        if (!isAtLimit && !(options.Refusals.HasFlag(cause.Kind) && _chance.Chance(cause.Share)))
            return false;
        // A run never fills a limit that it has not shrunk, whatever a node counts.
        if (!isAtLimit || options.HasSmallLimits)
            cluster.Health.NoteRefusal(node, key);
        cluster.Reached.Add($"refusal: {cause.Name}");
        cluster.Reached.Add("refusal at a shrunk limit", isAtLimit ? 1 : 0);
        return true;
    }

    private readonly record struct Cause(string Name, RefusalKinds Kind, double Share);

    private sealed class NodeShortages(Refusals refusals, int node) : IShortages
    {
        public bool JournalRefuses(Key key, IEnumerable<Entry> pending, bool isFull) =>
            refusals.JournalRefuses(node, key, pending, isFull);

        public bool Refuses(Shortage shortage, Key? key, bool isAtLimit) =>
            refusals.Refuses(node, refusals.CauseOf(shortage), key, isAtLimit);
    }
}
