namespace KvNode.Peers.Breaker;

/// <summary>Counts how one peer answers one kind of <see cref="BackgroundWork"/>. Thread-safe.</summary>
internal sealed class BackgroundCounter(BackgroundWork work)
{
    private readonly OutcomeCounter _recent = new();
    private long _failed;

    public BackgroundWork Work => work;

    /// <inheritdoc cref="NameOf"/>
    public string Name => NameOf(work);

    /// <summary>Since this node's start.</summary>
    public long Failed => Volatile.Read(ref _failed);

    /// <summary>The name of the work in metrics, reports and the log.</summary>
    public static string NameOf(BackgroundWork work) => work.ToString().ToLowerInvariant();

    /// <summary>A failure of a known kind, such as a change of the ring, says nothing against the peer.</summary>
    public void Add(ReplicaReply reply)
    {
        if (reply is ReplicaFailed { Kind: FailureKind.Unspecified } failed)
            AddFailure(failed.Reason);
        else if (reply is not ReplicaFailed)
            _recent.AddSuccess();
    }

    public void AddFailure(string failure)
    {
        Interlocked.Increment(ref _failed);
        _recent.AddFailure(key: null, failure);
    }

    /// <inheritdoc cref="OutcomeCounter.Take"/>
    public OutcomeCounts Take() => _recent.Take();
}
