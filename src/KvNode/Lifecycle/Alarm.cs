namespace KvNode.Lifecycle;

/// <summary>
/// An actor's one pending action, due after a pause of a few milliseconds. The actor system's own timers are too coarse
/// for that.
/// </summary>
internal sealed class Alarm(TimeProvider time, IActorRef owner)
{
    private ITimer? _timer;
    private Ringing? _pending;

    public bool IsSet => _pending is not null;

    /// <summary>Replaces the pending action. When it is due, the owner is sent a <see cref="Ringing"/>.</summary>
    public void Set(TimeSpan pause, Action action)
    {
        Clear();
        var ringing = _pending = new Ringing(action);
        if (pause > TimeSpan.Zero)
            _timer = time.CreateTimer(_ => owner.Tell(ringing, owner), null, pause, Timeout.InfiniteTimeSpan);
        else
            owner.Tell(ringing, owner);
    }

    /// <returns>The action to run; null if it was replaced or cleared meanwhile.</returns>
    public Action? Take(Ringing ringing)
    {
        if (ringing != _pending)
            return null;
        Clear();
        return ringing.Action;
    }

    public void Clear()
    {
        _timer?.Dispose();
        _timer = null;
        _pending = null;
    }

    internal sealed class Ringing(Action action)
    {
        public Action Action => action;
    }
}
