namespace KvMessages.Client;

/// <summary>What a majority of the key's replicas holds: see <see cref="ClientRequest.IsStep"/>.</summary>
/// <param name="Entry">It may be a tombstone, have expired, or carry an intent; null = the key has no row.</param>
internal sealed record Stored(Entry? Entry, int Acks, int From) : ClientReply(Acks, From)
{
    /// <summary>The answer to a GET, if the entry has no intent.</summary>
    /// <param name="now">The time by which expiry is judged, in milliseconds since the Unix epoch.</param>
    public ClientReply SeenAt(long now) =>
        Entry?.IsLiveAt(now) == true ? new Found(Entry, Acks, From) : new NotFound(Acks, From);
}
