using KvNode.Clock;
using KvNode.Hints;
using KvNode.Storage.Stores;

namespace KvNode.Storage;

/// <summary>
/// Stores what a node keeps outside its journal: the entry table, the clock's ceiling and the ring. One node owns it
/// from opening to disposal. Read <see cref="IEntryTable"/> next, then <see cref="Rocks.RocksTable"/>.
/// </summary>
/// <remarks>
/// <c>kv.storage.provider</c> may name an implementation with a public constructor that takes
/// <see cref="Settings.NodeSettings"/>. Simulations use one whose disk loses unsynced writes.
/// </remarks>
public interface INodeStorage : IDisposable
{
    /// <summary>Called once. The storage disposes the result.</summary>
    /// <exception cref="IOException">It cannot be opened.</exception>
    ICeilingStore OpenCeiling();

    /// <summary>
    /// Called once. If the store keeps nothing, writes may be ordered wrongly, but no entry is lost: see
    /// docs/design/clocks.md, 'A node alone'.
    /// </summary>
    ILoneStore OpenLone() => new NoProvisionalStore();

    /// <summary>Called once.</summary>
    IRingStore OpenRing();

    /// <summary>
    /// Called once. Without a store, the ring keeps its tombstones, and a node that has once lost its data is compared
    /// with its peers at every start.
    /// </summary>
    IMarkStore? OpenMarks() => null;

    /// <summary>Called once. The caller disposes the table.</summary>
    /// <exception cref="EntryTableException">The table is unusable, or belongs to another node.</exception>
    IEntryTable OpenTable();

    /// <summary>
    /// Makes all commits of a custom journal plugin durable; the node syncs its own SQL journal itself. Called before
    /// they are flushed to the entry table, and with <c>durability = async</c> every <c>sync-interval</c> and
    /// whenever a repair or a move relies on them. Calls never overlap.
    /// </summary>
    /// <exception cref="SyncFailedException">It is unknown which commits are durable.</exception>
    void SyncJournal()
    {
        // Most journals make each commit durable at once.
    }

    /// <summary>Called once. The folder is allowed to lose hints.</summary>
    IHintFolder OpenHints();

    /// <summary>Records the node's address, so that a copy of the data can be traced to its node.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    void Remember(string address);

    /// <summary>The address that <see cref="Remember"/> has recorded; null if it is not known.</summary>
    internal string? Owner => null;

    /// <summary>Whether the data's format says that it has been in a ring that allowed transactions.</summary>
    internal bool AllowsIntents => false;

    /// <summary>Called once. Without a store, nobody notices that the node's data was rolled back.</summary>
    internal ITextStore? OpenHistory() => null;

    /// <summary>Called once. Without a store, a restart ends the node's part in the restore of a ring.</summary>
    internal ITextStore? OpenRestore() => null;

    /// <summary>Called once. Without a store, the scrub begins at the first key after each start.</summary>
    internal ITextStore? OpenScrub() => null;

    /// <summary>
    /// Called once, before <see cref="OpenTable"/>. Null unless the table is kept apart from the other stores.
    /// </summary>
    internal ITableHistory? OpenTableHistory() => null;
}
