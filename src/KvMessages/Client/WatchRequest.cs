namespace KvMessages.Client;

/// <summary>
/// Opens a watch when sent to the front. It reads with the ring's default quorum, charges its values to
/// <see cref="ClientRequest.Memory"/>, and ends with its last reply or with <see cref="CancelWatch"/>.
/// <see cref="Unavailable"/> and <see cref="NotEnoughReplicas"/> may take the place of any reply, and end it.
/// </summary>
/// <param name="Timeout">How long the watch goes on without a majority.</param>
public closed record WatchRequest(Key Key, TimeSpan Timeout) : ClientRequest(Key, default, Timeout);

/// <summary>
/// A long poll. Its one reply is <see cref="Found"/> or <see cref="NotFound"/> as soon as the key differs from
/// <paramref name="Seen"/>, or else <see cref="Unchanged"/>. It comes within <paramref name="Wait"/> plus
/// <paramref name="Timeout"/>.
/// </summary>
/// <param name="Seen">The <see cref="Entry.Tag"/> that the client has; null = it has no value.</param>
/// <param name="Wait">May be zero: the key is still read once.</param>
public sealed record WatchKey(Key Key, Version? Seen, TimeSpan Wait, TimeSpan Timeout) : WatchRequest(Key, Timeout);

/// <summary>
/// A stream of a prefix's changes. The first <see cref="WatchEvents"/> come within <paramref name="Timeout"/>, and
/// further ones only after <see cref="NextEvents"/>.
/// </summary>
/// <param name="Prefix">Null = all keys.</param>
/// <param name="Resume">The client's text, unchecked. Unless it is a usable <see cref="WatchSynced.Token"/>, the
/// stream begins with <see cref="WatchReset"/>.</param>
public sealed record WatchPrefix(Key? Prefix, string? Resume, TimeSpan Timeout)
    : WatchRequest(Prefix ?? Key.Of("\0"), Timeout)
{
    /// <summary>
    /// Set for a follower, which saves the keys itself and gets a <see cref="WatchCut"/> every few seconds: the rank of
    /// its views.
    /// </summary>
    internal ViewRank? FollowerRank { get; init; }
}

/// <summary>A long poll's wait is over, or its node is stopping.</summary>
public sealed record Unchanged() : ClientReply(0, 0);
