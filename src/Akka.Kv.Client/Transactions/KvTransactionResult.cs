namespace Akka.Kv.Client;

/// <summary>The answer to a transaction.</summary>
public sealed class KvTransactionResult
{
    /// <summary>
    /// True if all operations were applied, exactly once. False if a condition failed, or an increment would have
    /// passed a bound: then none was.
    /// </summary>
    public bool IsApplied => FailedOperation is null;

    /// <summary>A result for each operation, in their order; empty if it was not applied.</summary>
    public IReadOnlyList<KvResult> Results { get; init; } = [];

    /// <summary>The index of an operation whose condition or bound does not hold; null if it was applied.</summary>
    public int? FailedOperation { get; init; }

    /// <summary>After a false condition, the version that its key has; null if the key has no value.</summary>
    public KvVersion? FoundVersion { get; init; }

    /// <summary>If <see cref="FailedOperation"/> would have passed a bound, its counter; otherwise null.</summary>
    public long? FoundCounter { get; init; }
}
