namespace Akka.Kv.Client;

/// <summary>The answer to a transaction.</summary>
public sealed class KvTransactionResult
{
    /// <summary>True if all operations were applied, exactly once. False if a condition failed: none was.</summary>
    public bool IsApplied => FailedOperation is null;

    /// <summary>A result for each operation, in their order; empty if it was not applied.</summary>
    public IReadOnlyList<KvResult> Results { get; init; } = [];

    /// <summary>The index of an operation whose condition does not hold; null if it was applied.</summary>
    public int? FailedOperation { get; init; }

    /// <summary>The version that the key of <see cref="FailedOperation"/> has; null if it has no value.</summary>
    public KvVersion? FoundVersion { get; init; }
}
