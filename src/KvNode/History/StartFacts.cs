using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>What one step of a start finds out, for the <see cref="StartChecks"/> and in their order.</summary>
internal closed record StartFacts;

/// <param name="Address">This node's address, here and below.</param>
/// <param name="Owner">The node that last ran with the folder, if that is known.</param>
/// <param name="Stored">The ring in the folder, if it has one.</param>
internal sealed record FolderFacts(string Address, string? Owner, RingState? Stored) : StartFacts;

/// <summary><c>kv.ring.join</c> leads to another ring than the stored one.</summary>
internal sealed record JoinFacts(string Address, RingState Stored, RingState Other) : StartFacts
{
    public bool HaveSameFounders => Stored.Nodes.Length > 1 && Stored.Id == Other.Id;

    /// <inheritdoc cref="ForeignDataFacts.IsFromSnapshot"/>
    public bool IsFromSnapshot { get; init; }
}

/// <summary>The node is about to take its entries into another ring.</summary>
/// <param name="OldValue">See <see cref="OldValues.Find"/>.</param>
/// <param name="HasTransactions">Whether the entries may include intents and hidden keys.</param>
internal sealed record ForeignDataFacts(Entry? OldValue, bool HasTransactions) : StartFacts
{
    /// <summary>Whether the data folder began with a snapshot.</summary>
    public bool IsFromSnapshot { get; init; }
}

/// <param name="IsNew">Whether the ring comes from the configuration, and has yet to be saved.</param>
internal sealed record RingFacts(string Address, RingState Ring, bool IsNew) : StartFacts
{
    public bool IsPresent => Ring.Find(Address) is not null;
}

/// <param name="Copy">The database's copy of the history.</param>
internal sealed record DatabaseFacts(string Address, RingState Ring, FolderHistory Copy) : StartFacts;

/// <param name="Configured">The table in PostgreSQL; null if the node is to keep its entries in files.</param>
/// <param name="Recorded">The table in PostgreSQL that the folder was used with, if any.</param>
/// <param name="SqliteFile">
/// The name of an SQLite file in the folder, if there is one although PostgreSQL is configured.
/// </param>
internal sealed record ProviderFacts(string Folder, TableName? Configured, TableName? Recorded, string? SqliteFile)
    : StartFacts;

/// <param name="IsNew">Whether this start had to create the journal's file.</param>
/// <param name="Checkpoint">The state's position in its journal.</param>
internal sealed record JournalFileFacts(string Path, bool IsNew, TableName State, JournalMark Checkpoint) : StartFacts;

/// <param name="Name">A journal that has events in the file.</param>
internal sealed record JournalNameFacts(string Path, string Name, TableName State, JournalMark Checkpoint) : StartFacts;

/// <param name="Lacks">The names of the table's properties that must be true, but are not.</param>
internal sealed record TableFacts(string Place, IReadOnlyList<string> Lacks) : StartFacts
{
    public static TableFacts Of(IEntryTable table)
    {
        (string Name, bool IsTrue)[] needed =
        [
            (nameof(table.KeepsTags), table.KeepsTags),
            (nameof(table.KeepsIntents), table.KeepsIntents),
            (nameof(table.CanPurge), table.CanPurge),
        ];
        return new(table.Place, [.. needed.Where(feature => !feature.IsTrue).Select(feature => feature.Name)]);
    }
}

/// <summary>The journal has been replayed, and nothing has been added to it yet.</summary>
/// <param name="Copy">The database's copy of the history; null without a database.</param>
/// <param name="Table">The id of the entry table.</param>
/// <param name="End">The end of the journal.</param>
internal sealed record RecoveryFacts(
    FolderHistory History, FolderHistory? Copy, string Table, JournalPosition End, bool HasPeers) : StartFacts
{
    /// <summary>
    /// The history that describes the entries: the database's copy if there is a database, else the folder's history.
    /// It is empty if the folder's history is about another table.
    /// </summary>
    public FolderHistory Past =>
        Copy ?? (History.Runs.IsEmpty || History.Table == Table ? History : FolderHistory.None);
}

/// <param name="LostRanges">See <see cref="IEntryTable.LostRanges"/>.</param>
/// <param name="Copies">How many nodes hold each key, here and below.</param>
internal sealed record DamageFacts(int LostRanges, int Copies) : StartFacts;

/// <param name="Self">This node's record in the current ring; null if it has left.</param>
/// <param name="Loss">The verdict on the <see cref="RecoveryFacts"/>, if they show a loss.</param>
/// <param name="Cutoff">The highest cutoff among the GC watermarks that the start has found.</param>
internal sealed record ReplicaFacts(
    FolderHistory History, RingNode? Self, Verdict.Refill? Loss, Version Cutoff, int Copies) : StartFacts
{
    /// <summary>
    /// Whether the ring still assumes that the node has the data of its last run. If the node's incarnation has changed
    /// since, the ring already knows of a loss.
    /// </summary>
    public bool CountsAsIntact => Self is { IsDead: false } && Self.Incarnation == History.Incarnation;
}

/// <param name="Origin">The lineage of the data that the node has started with.</param>
/// <param name="IsToBeFilled">Whether the node is joining, or waits for a refill.</param>
/// <param name="OldValue">See <see cref="OldValues.Find"/>. Lazy, because finding one may read every entry.</param>
internal sealed record RestoreFacts(Lineage Origin, RingState Ring, bool IsToBeFilled, Lazy<Entry?> OldValue)
    : StartFacts;

/// <param name="Seen">How far the peer has seen this node's journal come in that run.</param>
internal sealed record RollbackFacts(FolderHistory History, string Peer, long Run, JournalPosition Seen) : StartFacts;

/// <summary>A table's <see cref="IEntryTable.Id"/> and <see cref="IEntryTable.Place"/>.</summary>
internal sealed record TableName(string Id, string Place);
