using KvMessages.Access;

namespace KvHttp.Access;

/// <summary>Lets a watch or a range go on, until its API key expires, is removed or loses the prefix.</summary>
internal sealed class ReadPermit : IDisposable
{
    /// <summary>Never disposed: it has no timer, and its callbacks may still be running.</summary>
    private readonly CancellationTokenSource _revoked = new();

    private readonly IDisposable _registration;
    private volatile ProblemDocument? _refusal;

    public ReadPermit(Func<ProblemDocument?> check, RevocationChecks revocations) =>
        _registration = revocations.Register(() => Review(check));

    public CancellationToken Revoked => _revoked.Token;

    /// <summary>Null while the permit holds.</summary>
    public ProblemDocument? Refusal => _refusal;

    public void Dispose() => _registration.Dispose();

    /// <summary>Runs none of the request's code on the calling thread.</summary>
    private void Review(Func<ProblemDocument?> check)
    {
        if ((_refusal ??= check()) is not null)
            _ = _revoked.CancelAsync();
    }
}
