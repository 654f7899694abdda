namespace KvBench.Clients;

/// <param name="Failure">What went wrong; null if the store did all that was asked.</param>
internal sealed record Answer(string? Failure)
{
    public static readonly Answer Success = new(Failure: null);
}
