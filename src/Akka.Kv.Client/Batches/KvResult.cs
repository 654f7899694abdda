namespace Akka.Kv.Client;

/// <summary>What became of one operation of a batch or a transaction.</summary>
/// <param name="Key">The operation's key.</param>
/// <param name="Outcome">How it ended.</param>
public sealed record KvResult(string Key, KvOutcome Outcome)
{
    /// <summary>The version that was read or written. After a failed condition, that of the key's value.</summary>
    public KvVersion? Version { get; init; }

    /// <summary>The entry that a get has found.</summary>
    public KvEntry? Entry { get; init; }

    /// <summary>
    /// The counter right after an increment, or the one that a bound has kept it from changing. Of increments that are
    /// stored together, only the last has a version.
    /// </summary>
    public long? Counter { get; init; }

    /// <summary>The cause of <see cref="KvOutcome.Failed"/> or <see cref="KvOutcome.Unknown"/>.</summary>
    public KvException? Error { get; init; }

    internal static KvResult Of(KvOperation operation, KvException error) =>
        new(operation.Key, error is KvOutcomeUnknownException ? KvOutcome.Unknown : KvOutcome.Failed) { Error = error };
}

/// <summary>How an operation has ended.</summary>
public enum KvOutcome
{
    /// <summary>A get has found its key, a check holds, or a write was applied.</summary>
    Succeeded,

    /// <summary>A get or an expiry change has found no value.</summary>
    NotFound,

    /// <summary>A write was not applied, because its condition did not hold, or it would have passed a bound.</summary>
    ConditionFailed,

    /// <summary>It was refused, or no node served it in time. Nothing was written.</summary>
    Failed,

    /// <summary>A write may have been applied: see <see cref="KvOutcomeUnknownException"/>.</summary>
    Unknown,
}
