namespace KvNode.Clock;

/// <summary>Tells the poller of the clocks that a request has found a step of the wall clock. Thread-safe.</summary>
internal sealed class StepSignal
{
    private bool _isRaised;

    /// <summary>At most once between two polls, on the request's thread.</summary>
    public event Action? Raised;

    public void Raise()
    {
        if (!Interlocked.Exchange(ref _isRaised, true))
            Raised?.Invoke();
    }

    /// <summary>Call it after each poll.</summary>
    public void Reset() => Volatile.Write(ref _isRaised, false);
}
