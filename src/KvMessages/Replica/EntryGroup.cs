namespace KvMessages.Replica;

/// <summary>
/// An event of a node's journal: the entries that were committed together, in the order in which they were written.
/// Some may be purges (<see cref="Entry.Purge"/>) or promises (<see cref="Entry.Promise"/>).
/// </summary>
public sealed record EntryGroup(IReadOnlyList<Entry> Entries);
