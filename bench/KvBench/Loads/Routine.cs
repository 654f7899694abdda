namespace KvBench.Loads;

/// <summary>Several requests that count as one, and that depend on what their ring holds.</summary>
/// <param name="Run">Gets the ring's name, and the caller's client.</param>
internal sealed record Routine(Func<string, IStoreClient, ValueTask<Answer>> Run) : Request;
