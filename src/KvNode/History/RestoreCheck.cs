using KvMessages;
using KvNode.Membership;
using KvNode.Ring;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>
/// Keeps a refill from purging what was just restored. A refill takes an old value that the other replicas lack for a
/// deleted one. That is right only if their ring has continued the history of this node's data. So each new incarnation
/// of a node with data is checked once, before the refill may purge anything.
/// </summary>
/// <param name="lineage">Of the data that the node has started with; null if it had none.</param>
/// <param name="checkedFor">The incarnation for which the data was checked in an earlier run; 0 = none.</param>
internal sealed class RestoreCheck(
    Lineage? lineage, long checkedFor, IEntryTable table, RingGrace grace, TimeProvider time)
{
    private volatile Lineage? _lineage = lineage;
    private long _checkedFor = checkedFor;

    /// <summary>Whether a ring without an identity may yet be given up, so that the data keeps its lineage.</summary>
    public bool AwaitsIdentity { get; init; }

    /// <summary>The data's lineage while it waits for the check; null afterwards. Thread-safe.</summary>
    /// <param name="self">This node's record in the ring.</param>
    public Lineage? PendingFor(RingNode self) => Volatile.Read(ref _checkedFor) == self.Incarnation ? null : _lineage;

    /// <summary>Makes the check, unless the node knows too little of its ring yet.</summary>
    /// <param name="needsRefill">Whether some partition of the node waits for its refill.</param>
    /// <exception cref="IOException">The ring would purge a value, or the table cannot be read.</exception>
    public void Run(RingState ring, RingNode self, bool needsRefill)
    {
        if (PendingFor(self) is not { } origin || !ring.Nodes.Any(node => node != self && node.First > 0))
            return;
        var isToBeFilled = needsRefill || self.Status == RingStatus.Joining;
        // A node that has not started yet may still tell of this node's earlier folder.
        if (!isToBeFilled
            && ring.Present.Any(node => node is { First: 0, IsDead: false, Status: not RingStatus.Joining }))
            return;
        if (!isToBeFilled && AwaitsIdentity && ring.Identity == 0)
            return;
        var oldValue = new Lazy<Entry?>(() => OldValues.Find(table, grace.Shortest, time.GetUtcNow()));
        StartGuard.Require(new RestoreFacts(origin, ring, isToBeFilled, oldValue));
        // The data belongs to this ring from now on.
        if (origin.WhyBroken(ring) is not null)
            _lineage = null;
        Volatile.Write(ref _checkedFor, self.Incarnation);
    }
}
