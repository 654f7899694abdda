namespace KvNode.Ballots;

/// <summary>
/// Links a procedure to a ballot that it has begun before it knows whether to write, so that the prepare shares a round
/// trip with other steps. To the replicas that is only a slow ballot. Its <see cref="Permit"/> changes once, so both
/// sides agree on whether the request may be applied. Thread-safe.
/// </summary>
/// <param name="step">A conditional put or an <see cref="AmendEntity"/>.</param>
internal sealed class EarlyPrepare(ClientRequest step)
{
    private readonly Lock _lock = new();
    private readonly TaskCompletionSource _ready = new();
    private volatile ClientRequest _step = step;
    private volatile Permit _permit = Permit.Pending;
    private Action? _wake;

    /// <summary>Read it after the <see cref="Permit"/>.</summary>
    public ClientRequest Step => _step;

    public Permit Permit => _permit;

    /// <summary>Ends once the ballot waits for its permit, or that is no longer pending.</summary>
    public Task Ready => _ready.Task;

    /// <param name="complete">May differ from the first step only in its value.</param>
    /// <returns>False if the ballot will never apply it.</returns>
    public bool TryGrant(ClientRequest complete) => TryDecide(Permit.Granted, complete);

    /// <summary>Does nothing once the permit is granted.</summary>
    public void Withdraw() => TryDecide(Permit.Withdrawn, _step);

    /// <summary>The ballot has its promises, and could write.</summary>
    /// <param name="wake">Is called on any thread, once the permit is no longer pending.</param>
    public void AwaitPermit(Action wake)
    {
        bool isPending;
        lock (_lock)
        {
            isPending = _permit == Permit.Pending;
            _wake = wake;
        }

        if (isPending)
            _ready.TrySetResult();
        else
            wake();
    }

    private bool TryDecide(Permit permit, ClientRequest complete)
    {
        Action? wake;
        lock (_lock)
        {
            if (_permit != Permit.Pending)
                return false;
            _step = complete;
            _permit = permit;
            wake = _wake;
        }

        wake?.Invoke();
        _ready.TrySetResult();
        return true;
    }
}

/// <summary>The step that runs the ballots of an <see cref="EarlyPrepare"/>.</summary>
internal sealed record EarlyRequest(EarlyPrepare Prepare) : ClientRequest(Prepare.Step.Key, default, default);
