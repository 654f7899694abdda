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

    /// <param name="key">The key of the request; null if the caller does not know it.</param>
    /// <param name="isAtLimit">Whether a production node would refuse.</param>
    bool Refuses(Shortage shortage, Key? key, bool isAtLimit);
}

internal enum Shortage
{
    DiskSpace,
    ClientMemory,
    PeerMemory,

    /// <summary>The limits on the requests that are open at one peer, and on their values.</summary>
    RequestsInFlight,

    /// <summary>A link has too many unacknowledged bytes to send a large request.</summary>
    RoomForRequest,

    /// <summary>A link has too many unacknowledged bytes to send a large answer.</summary>
    RoomForAnswer,

    /// <summary>A link has too many unacknowledged bytes to answer with any value.</summary>
    RepliesInFlight,

    /// <summary>No more writes may wait for a peer's memory.</summary>
    DeferredWrites,
}
