namespace KvNode.Peers.Breaker;

/// <summary>How the requests of about one second have ended.</summary>
/// <param name="FailedKeys">One bit for each key that has failed, chosen by its hash.</param>
/// <param name="Failure">The text of one of the failures.</param>
internal readonly record struct OutcomeCounts(int Succeeded, int Failed, ulong FailedKeys = 0, string? Failure = null)
{
    public int Count => Succeeded + Failed;

    /// <summary>Whether a quarter or more have failed.</summary>
    public bool IsBad => Failed > 0 && 4 * Failed >= Count;

    public bool HaveMostlyFailed => Failed > Succeeded;

    public OutcomeCounts Plus(OutcomeCounts other) => new(
        Succeeded + other.Succeeded, Failed + other.Failed, FailedKeys | other.FailedKeys,
        other.Failed > Failed ? other.Failure : Failure);

    public OutcomeCounts WithoutFailures() => new(Succeeded, Failed: 0);
}
