namespace KvNode.Replica.Journaling;

/// <summary>A point in a node's journals. It never goes back while the node's data is intact.</summary>
/// <param name="Journal">The number in the journal's name; 0 for a table that has only one journal.</param>
/// <param name="Event">A sequence number of that journal.</param>
internal readonly record struct JournalPosition(long Journal, long Event)
{
    public bool IsBefore(JournalPosition other) => (Journal, Event).CompareTo((other.Journal, other.Event)) < 0;

    public override string ToString() => Journal > 1 ? $"event {Event} of journal {Journal}" : $"event {Event}";
}
