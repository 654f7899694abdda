using Akka.Actor;

namespace KvMessages.Client;

/// <summary>The next events of a <see cref="WatchPrefix"/>, to be applied in order.</summary>
/// <param name="Events">May be empty while the stream is catching up. Their values stay charged to the request's
/// lease, twice over, until <see cref="NextEvents"/>; only the stream resizes that lease.</param>
/// <param name="Stream">Whom to ask for more.</param>
public sealed record WatchEvents(IReadOnlyList<WatchEvent> Events, IActorRef Stream) : ClientReply(0, 0);

public closed record WatchEvent;

/// <summary>
/// The client drops its copy and its token. A <see cref="WatchPut"/> for each key follows,
/// except to a follower.
/// </summary>
public sealed record WatchReset : WatchEvent;

/// <summary>A quorum read found this value. Clients see its <see cref="Entry.Tag"/> as the version.</summary>
public sealed record WatchPut(Entry Entry) : WatchEvent;

/// <summary>A quorum read found no value. The client may never have had one.</summary>
public sealed record WatchDelete(Key Key) : WatchEvent
{
    /// <summary>The read found an expired value. False proves nothing, since a tombstone tells no cause.</summary>
    internal bool IsExpiry { get; init; }
}

/// <summary>The client's copy is complete.</summary>
/// <param name="Token">Resumes the stream from here on any node. Base64url.</param>
public sealed record WatchSynced(string Token) : WatchEvent
{
    /// <summary>
    /// The copy reflects every write that a majority acknowledged before this ring time, in milliseconds since the Unix
    /// epoch; null = unknown.
    /// </summary>
    internal long? At { get; init; }

    /// <summary>Only a follower's stream has any.</summary>
    internal WatchCut? Cut { get; init; }
}

/// <summary>The events so far, corrected by the view's images, split no transaction.</summary>
/// <param name="View">Null = the ring had never written a transaction, which the follower must confirm.</param>
/// <param name="CompleteUntil">A ring time before the view opened, in milliseconds since the Unix epoch.</param>
internal sealed record WatchCut(Version? View, long CompleteUntil);
