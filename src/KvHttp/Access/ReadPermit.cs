using KvHttp.Responses;

namespace KvHttp.Access;

/// <summary>Lets a watch or a range go on, until its API key is removed or loses the prefix.</summary>
internal sealed class ReadPermit(Func<ProblemDocument?> check, Action<ReadPermit> release) : IDisposable
{
    /// <summary>Never disposed: it has no timer, and its callbacks may still be running.</summary>
    private readonly CancellationTokenSource _revoked = new();

    private volatile ProblemDocument? _refusal;

    public CancellationToken Revoked => _revoked.Token;

    /// <summary>Null while the permit holds.</summary>
    public ProblemDocument? Refusal => _refusal;

    /// <summary>Runs none of the request's code on the calling thread.</summary>
    public void Review()
    {
        if ((_refusal ??= check()) is not null)
            _ = _revoked.CancelAsync();
    }

    public void Dispose() => release(this);
}
