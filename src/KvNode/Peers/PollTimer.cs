namespace KvNode.Peers;

/// <summary>
/// Times the polls of the <see cref="PeerMonitor"/>: one per probe interval, but on an idle node only those at which a
/// probe is due. Only <see cref="Notify"/> and <see cref="PollNow"/> are for other threads.
/// </summary>
internal sealed class PollTimer(PeerSettings settings, TimeProvider time, ITimerScheduler timers, IActorRef monitor)
{
    private long _polledAt;
    private bool _isListening;

    /// <summary>The time between polls while the node is idle; otherwise null.</summary>
    private TimeSpan? _rest;

    public void Start() => Repeat(settings.ProbeInterval, settings.ProbeInterval);

    /// <summary>Call this before a poll reads anything: each change is then either seen or notified.</summary>
    public void BeginPoll()
    {
        _polledAt = time.GetTimestamp();
        Interlocked.Exchange(ref _isListening, true);
    }

    /// <param name="rest">The time until the next probe if the node is idle; otherwise null.</param>
    public void EndPoll(TimeSpan? rest)
    {
        if (rest is not { } interval)
        {
            Volatile.Write(ref _isListening, false);
            Resume();
        }
        else if (interval != _rest)
        {
            _rest = interval;
            Repeat(interval, interval);
        }
    }

    /// <summary>Call this after a change that a poll must see. An idle monitor gets <see cref="Changed"/>.</summary>
    public void Notify()
    {
        if (Interlocked.Exchange(ref _isListening, false))
            monitor.Tell(new Changed(), ActorRefs.NoSender);
    }

    public void PollNow() => monitor.Tell(new Due(), ActorRefs.NoSender);

    /// <summary>The next poll comes when it would have come had none been skipped.</summary>
    public void Resume()
    {
        if (_rest is null)
            return;
        _rest = null;
        var interval = settings.ProbeInterval;
        Repeat(interval - TimeSpan.FromTicks(time.GetElapsedTime(_polledAt).Ticks % interval.Ticks), interval);
    }

    private void Repeat(TimeSpan first, TimeSpan interval) =>
        timers.StartPeriodicTimer(nameof(Due), new Due(), first, interval);

    internal sealed record Due;

    /// <summary>The monitor must call <see cref="Resume"/>.</summary>
    internal sealed record Changed;
}
