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
    private long _progressAt;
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

    public void NoteProgress() => Volatile.Write(ref _progressAt, _clock.Now.Ticks);

    public void Dispose()
    {
        _link.Dispose();
        _timer.Dispose();
    }

    private void Check()
    {
        var progressAt = Math.Max(Volatile.Read(ref _progressAt), _limit.ProgressAhead?.Invoke().Ticks ?? 0);
        var allowed = new TimeSpan(Math.Min(progressAt - StartedAt.Ticks + _limit.Silence.Ticks, _limit.Total.Ticks));
        var left = StartedAt + allowed - _clock.Now;
        var isExtended = allowed > Allowed;
        if (isExtended)
            Volatile.Write(ref _allowed, allowed.Ticks);
        if (isExtended && left > TimeSpan.Zero)
            _timer.Change(left, Timeout.InfiniteTimeSpan);
        else
            _ended.Cancel();
    }
}
