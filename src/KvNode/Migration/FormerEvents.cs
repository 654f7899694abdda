using KvMessages;

namespace KvNode.Migration;

/// <summary>The contents of one partition's journal.</summary>
/// <param name="Newest">The newest entry of each key, in the order of keys.</param>
/// <param name="Last">The sequence number of the journal's last event.</param>
internal sealed record FormerEvents(IReadOnlyList<Entry> Newest, long Last);
