namespace Akka.Kv.Client;

/// <summary>The answer to an increment with bounds.</summary>
/// <param name="IsApplied">True if it was applied, exactly once. False if it would have passed a bound.</param>
/// <param name="Counter">The counter right after the increment; or, if it was not applied, as it was found.</param>
public readonly record struct KvIncrementResult(bool IsApplied, long Counter);
