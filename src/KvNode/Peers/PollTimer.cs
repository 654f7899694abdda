namespace KvNode.Peers;

/// <summary>
/// Times the polls of the <see cref="PeerMonitor"/>: one per probe interval, but on an idle node only those at which a
/// probe is due. Only <see cref="Notify"/> is for other threads.
/// </summary>
internal sealed class PollTimer(PeerSettings settings, TimeProvider time, ITimerScheduler timers, IActorRef monitor)
{
    private long _polledAt;
    private bool _isListening;

    public bool IsIdle { get; private set; }

    public void Start() => Repeat(settings.ProbeInterval, settings.ProbeInterval);

    /// <summary>Call this before a poll reads anything: each change is then either seen or notified.</summary>
    public void BeginPoll()
    {
        _polledAt = time.GetTimestamp();
        Interlocked.Exchange(ref _isListening, true);
    }

    public void EndPoll(bool isIdle)
    {
        if (!isIdle)
        {
            Volatile.Write(ref _isListening, false);
            Resume();
        }
        else if (!IsIdle)
        {
            IsIdle = true;
            var interval = ProbeSchedule.IdleInterval(settings);
            Repeat(interval, interval);
        }
    }

    /// <summary>Call this after a change that a poll must see. An idle monitor gets <see cref="Changed"/>.</summary>
    public void Notify()
    {
        if (Interlocked.Exchange(ref _isListening, false))
            monitor.Tell(new Changed(), ActorRefs.NoSender);
    }

    /// <summary>The next poll comes when it would have come had none been skipped.</summary>
    public void Resume()
    {
        if (!IsIdle)
            return;
        IsIdle = false;
        var interval = settings.ProbeInterval;
        Repeat(interval - TimeSpan.FromTicks(time.GetElapsedTime(_polledAt).Ticks % interval.Ticks), interval);
    }

    private void Repeat(TimeSpan first, TimeSpan interval) =>
        timers.StartPeriodicTimer(nameof(Due), new Due(), first, interval);

    internal sealed record Due;

    /// <summary>The monitor must call <see cref="Resume"/>.</summary>
    internal sealed record Changed;
}
