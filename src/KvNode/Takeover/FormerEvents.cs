using KvMessages;

namespace KvNode.Takeover;

/// <summary>What the journal of one partition had.</summary>
/// <param name="Newest">The newest entry of each key, in the order of keys.</param>
/// <param name="Last">The number of its last event.</param>
internal sealed record FormerEvents(IReadOnlyList<Entry> Newest, long Last);
