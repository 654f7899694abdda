using KvNode.Lifecycle;
using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Makes the nodes refuse at random while the clients run, and tells the checks of progress.</summary>
internal sealed class Refusals(SimulationWorld world, Cluster cluster, RunOptions options)
{
    /// <summary>Writes of one key seldom overlap, and only a refusal among them can reorder them.</summary>
    private const double ShareBehindSameKey = 0.35;

    private readonly SimulationRandom _chance = world.Random("refusals");
    private readonly double _share = RefusalProfile.ShareOf(options.Seed);
    private TimeSpan _until;

    /// <summary>The load begins now.</summary>
    public void Begin() => _until = world.Now + options.Length;

    /// <returns>Null if the node is to run as in production.</returns>
    public IShortages? Of(SimulatedNode hardware) => options.Refusals == RefusalKinds.None
        ? null
        : new NodeShortages(this, cluster.MachineAt(hardware.Name).Number);

    private bool Draw(RefusalKinds kind, double share) =>
        world.Now < _until && options.Refusals.HasFlag(kind) && _chance.Chance(share);

    private bool JournalRefuses(int node, Key key, IEnumerable<Entry> pending, bool isFull)
    {
        var isBehind = pending.Any(entry => entry.Key.Equals(key));
        if (!isFull && !Draw(RefusalKinds.Journal, isBehind ? ShareBehindSameKey : _share))
            return false;
        cluster.Health.NoteRefusal(node, key);
        cluster.Reached.Add(isBehind ? "refusal: journal queue, behind a write of its key" : "refusal: journal queue");
        return true;
    }

    private sealed class NodeShortages(Refusals refusals, int node) : IShortages
    {
        public bool JournalRefuses(Key key, IEnumerable<Entry> pending, bool isFull) =>
            refusals.JournalRefuses(node, key, pending, isFull);
    }
}
