namespace KvNode.Requests;

/// <summary>
/// Takes over the requests that have met a transaction's intent. Each call is answered once, on any thread, by its
/// deadline, which refers to the actor system's monotonic clock.
/// </summary>
internal interface IIntentResolver
{
    /// <summary>Finishes a GET, or a write that needs a ballot and of which nothing can surface.</summary>
    /// <param name="met">What a majority holds, with its intent.</param>
    void Finish(ClientRequest request, Stored met, TimeSpan until, Action<ClientReply> answer);

    /// <summary>Reads keys as a GET does. The answer is <see cref="Resolved"/>, or a failure.</summary>
    void Read(IReadOnlyList<Key> keys, TimeSpan until, Action<ClientReply> answer);
}

/// <param name="Entries">One for each key, without an intent. It may be dead; null = the key has no row.</param>
internal sealed record Resolved(IReadOnlyList<Entry?> Entries) : ClientReply(0, 0);
