namespace KvNode.Replica.Journaling;

/// <summary>Tells the journal of expired values. They go into the <see cref="ChangeLog"/>, and nothing is stored.
/// </summary>
/// <param name="Tombstones">What the sweep will write for those values.</param>
internal sealed record ValuesExpired(IReadOnlyList<Entry> Tombstones);
