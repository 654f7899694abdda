using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>What a <see cref="TransactionAttempt"/> knows of one of its keys.</summary>
internal sealed class TransactionKey(TransactionOperation operation, bool needsIntent, IWriteClock clock)
{
    public TransactionOperation Operation => operation;

    public Key Key => operation.Key;

    public bool NeedsIntent => needsIntent;

    /// <summary>Whether a replica may hold the attempt's intent.</summary>
    public bool MayHaveIntent { get; set; }

    /// <summary>
    /// The ballot that wrote the intent, which becomes the tag of the new entry. So a write that overwrites the intent
    /// has a higher version than that entry.
    /// </summary>
    public Version FutureTag { get; set; }

    public bool IsKnown { get; private set; }

    /// <summary>Its state at some moment of the attempt, without an intent; null = it had no row.</summary>
    public Entry? Entry
    {
        get;
        set => (field, IsKnown, KnownAt) = (value, true, clock.ExpiryTime);
    }

    /// <summary>
    /// The time by which the entry's expiry is judged. A later time would be wrong, since the key may have been renewed
    /// by then.
    /// </summary>
    public long KnownAt { get; set; }

    public Entry? Live => Entry?.IsLiveAt(KnownAt) == true ? Entry : null;

    public bool IsRefused => IsKnown && !operation.Holds(Live);

    /// <summary>What a put or a delete stores. A time to live counts from now.</summary>
    public Entry NewEntry()
    {
        if (operation.Verb == TransactionVerb.Delete)
            return Entry.Tombstone(Key, FutureTag);
        var put = new PutEntity(Key, default, default, operation.Value, operation.ExpiresAt);
        return clock.Stamp(put with { TimeToLive = operation.TimeToLive }, FutureTag);
    }
}
