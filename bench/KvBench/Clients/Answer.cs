namespace KvBench.Clients;

/// <param name="Failure">What went wrong; null if the store did all that was asked.</param>
/// <param name="IsRefusal">The node answered 503.</param>
internal sealed record Answer(string? Failure, bool IsRefusal = false)
{
    public static readonly Answer Success = new(Failure: null);

    public bool IsSuccess => Failure is null;
}
