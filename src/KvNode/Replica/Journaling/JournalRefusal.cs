namespace KvNode.Replica.Journaling;

/// <summary>
/// The <see cref="Journal"/> could not write an entry. The entry may have been committed nonetheless; if so, it reaches
/// the state before any later write does.
/// </summary>
internal sealed record JournalRefusal(JournalWrite Write, string Reason);
