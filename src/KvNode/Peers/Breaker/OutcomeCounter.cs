namespace KvNode.Peers.Breaker;

/// <summary>Collects <see cref="OutcomeCounts"/> from any thread, without a lock.</summary>
internal sealed class OutcomeCounter
{
    private const int KeyBits = 64;

    private int _succeeded;
    private int _failed;
    private ulong _failedKeys;
    private volatile string? _failure;

    public void AddSuccess() => Interlocked.Increment(ref _succeeded);

    /// <param name="key">Null for background work.</param>
    public void AddFailure(Key? key, string failure)
    {
        _failure = failure;
        if (key is not null)
            Interlocked.Or(ref _failedKeys, 1UL << (key.Partition % KeyBits));
        Interlocked.Increment(ref _failed);
    }

    /// <summary>Returns what was added since the last call.</summary>
    public OutcomeCounts Take()
    {
        var succeeded = Interlocked.Exchange(ref _succeeded, 0);
        var failed = Interlocked.Exchange(ref _failed, 0);
        return failed == 0
            ? new OutcomeCounts(succeeded, failed)
            : new OutcomeCounts(succeeded, failed, Interlocked.Exchange(ref _failedKeys, 0), _failure);
    }
}
