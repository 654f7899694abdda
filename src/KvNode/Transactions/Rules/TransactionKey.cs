using KvNode.Ballots;
using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>What a <see cref="TransactionAttempt"/> knows of one of its keys.</summary>
internal sealed class TransactionKey(Key key, IWriteClock clock)
{
    /// <summary>
    /// The time by which the entry's expiry is judged. A later time would be wrong, since the key may have been renewed
    /// by then.
    /// </summary>
    private long _knownAt;

    /// <summary>What the transactions that have run so far have made of it; null = none has written it.</summary>
    private Entry? _written;

    public Key Key => key;

    /// <summary>How many of the attempt's present transactions have an operation on it.</summary>
    public int Users { get; set; }

    public bool IsWanted => Users > 0;

    public bool HasCondition { get; set; }

    public bool NeedsIntent { get; set; }

    /// <summary>Whether a replica may hold the attempt's intent.</summary>
    public bool MayHaveIntent { get; set; }

    /// <summary>
    /// The ballot that wrote the intent, which becomes the tag of the new entry. So a write that overwrites the intent
    /// has a higher version than that entry.
    /// </summary>
    public Version FutureTag { get; set; }

    /// <summary>Its latest step. One that the attempt has stopped waiting for goes on.</summary>
    public Task Step { get; private set; } = Task.CompletedTask;

    public StepFailedException? Failure { get; private set; }

    public bool IsReady => Step.IsCompletedSuccessfully && Failure is null;

    public bool IsKnown { get; private set; }

    /// <summary>It had its <see cref="Entry"/> at the instant at which the attempt takes effect.</summary>
    public bool IsVerified { get; set; }

    /// <summary>
    /// It had no row at both of its reads, but the attempt has taken half of the tombstones' grace period. So it may
    /// have been written, deleted and purged between the reads.
    /// </summary>
    public bool HasExceededGrace { get; set; }

    /// <summary>Its state at some moment of the attempt, without an intent; null = it had no row.</summary>
    public Entry? Entry { get; private set; }

    /// <summary>The value that the next transaction finds; null = none.</summary>
    public Entry? Live => (_written ?? Entry) is { } entry && entry.IsLiveAt(_knownAt) ? entry : null;

    /// <summary>For an operation whose condition holds.</summary>
    /// <returns>Null unless the key does not count as absent yet.</returns>
    public Unavailable? DelayOf(TransactionOperation operation) =>
        Live is null && _written is null ? EarlyExpiry.Refusal(operation.Condition, Entry, clock) : null;

    public Task RunAsync(Func<TransactionKey, Task> step) => Step = TryAsync(step);

    /// <param name="askedAt">Ring time before the step that has found the entry.</param>
    public void Learn(Entry? entry, long askedAt)
    {
        Entry = entry;
        IsKnown = true;
        _knownAt = askedAt;
    }

    /// <summary>
    /// The attempt takes effect at some time between these two. If the value expires between them, nobody knows whether
    /// it was live then.
    /// </summary>
    public void TakeEffect(long earliest, long latest)
    {
        IsVerified &= Entry?.IsLiveAt(earliest) == Entry?.IsLiveAt(latest);
        _knownAt = latest;
    }

    /// <summary>Applies a write that nothing refuses, in memory. A time to live counts from now.</summary>
    /// <returns>The new entry.</returns>
    public Entry Write(TransactionOperation operation) => _written = operation.Verb switch
    {
        TransactionVerb.Delete => Entry.Tombstone(Key, FutureTag),
        TransactionVerb.Put => Stamp(operation, operation.Value),
        _ when Live is { } counter => Entry.Put(
            Key, FutureTag, Counter.Format(Counter.Read(counter)!.Value + operation.By), counter.ExpiresAt),
        _ => Stamp(operation, Counter.Format(operation.By)),
    };

    private Entry Stamp(TransactionOperation operation, ReadOnlyMemory<byte> value) => clock.Stamp(
        new PutEntity(Key, default, default, value, operation.ExpiresAt) { TimeToLive = operation.TimeToLive },
        FutureTag);

    private async Task TryAsync(Func<TransactionKey, Task> step)
    {
        try
        {
            await step(this);
        }
        catch (StepFailedException failure)
        {
            Failure = failure;
        }
    }
}
