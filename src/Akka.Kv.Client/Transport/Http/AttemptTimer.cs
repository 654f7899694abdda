namespace Akka.Kv.Client.Transport.Http;

/// <summary>Cancels an attempt at its <see cref="AttemptLimit"/>, or when its caller does.</summary>
internal sealed class AttemptTimer : IDisposable
{
    // Never disposed of, since the timer may fire at any moment. It holds no resources.
    private readonly CancellationTokenSource _ended = new();
    private readonly AttemptLimit _limit;
    private readonly Clock _clock;
    private readonly ITimer _timer;
    private readonly CancellationTokenRegistration _link;
    private long _heardAt;
    private long _allowed;

    public AttemptTimer(AttemptLimit limit, Clock clock, CancellationToken cancellationToken)
    {
        _limit = limit;
        _clock = clock;
        _allowed = limit.Silence.Ticks;
        StartedAt = clock.Now;
        _timer = clock.Provider.CreateTimer(_ => Check(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _timer.Change(limit.Silence, Timeout.InfiniteTimeSpan);
        _link = cancellationToken.UnsafeRegister(source => ((CancellationTokenSource)source!).Cancel(), _ended);
    }

    public TimeSpan StartedAt { get; }

    public CancellationToken Token => _ended.Token;

    /// <summary>The time that the attempt has been given so far.</summary>
    public TimeSpan Allowed => new(Volatile.Read(ref _allowed));

    private TimeSpan Elapsed => _clock.Now - StartedAt;

    public void NoteProgress() => Volatile.Write(ref _heardAt, Elapsed.Ticks);

    public void Dispose()
    {
        _link.Dispose();
        _timer.Dispose();
    }

    private void Check()
    {
        // A timer may fire a little early, and must not then be set for the same moment again.
        var now = new TimeSpan(Math.Max(Elapsed.Ticks, Allowed.Ticks));
        var end = _limit.End(new(Volatile.Read(ref _heardAt)));
        Volatile.Write(ref _allowed, end.Ticks);
        if (now >= end)
            _ended.Cancel();
        else
            _timer.Change(end - now, Timeout.InfiniteTimeSpan);
    }
}
