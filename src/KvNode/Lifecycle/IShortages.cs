namespace KvNode.Lifecycle;

/// <summary>
/// Lets a simulation decide when a capacity is used up, so that refusals need no load. The caller then refuses as it
/// does at its real limit. A production node has none.
/// </summary>
internal interface IShortages
{
    /// <param name="pending">The entries that are being committed or waiting.</param>
    /// <param name="isFull">Whether the queue is at its limit.</param>
    bool JournalRefuses(Key key, IEnumerable<Entry> pending, bool isFull);
}
