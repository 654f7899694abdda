namespace Akka.Kv.Client.Transport.Http;

/// <summary>Cancels an attempt at its <see cref="AttemptLimit"/>, or when its caller does.</summary>
internal sealed class AttemptTimer : IDisposable
{
    // Never disposed of, since the timer may fire at any moment. It holds no resources.
    private readonly CancellationTokenSource _ended = new();
    private readonly Node _node;
    private readonly AttemptLimit _limit;
    private readonly Clock _clock;
    private readonly ITimer _timer;
    private readonly CancellationTokenRegistration _link;
    private long _heardAt;
    private long _allowed;
    private TimeSpan _checkAt;
    private TimeSpan _aliveAt;
    private bool _hasProbed;

    public AttemptTimer(Node node, AttemptLimit limit, Clock clock, CancellationToken cancellationToken)
    {
        _node = node;
        _limit = limit;
        _clock = clock;
        _allowed = limit.Silence.Ticks;
        StartedAt = clock.Now;
        _timer = clock.Provider.CreateTimer(_ => Check(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Watch(limit.Silence, now: TimeSpan.Zero);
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

    /// <summary>A probe leaves halfway, so that the wait for it gives a hung node no more time.</summary>
    private void Watch(TimeSpan end, TimeSpan now)
    {
        _checkAt = _limit.ProbeIfOverfull is not null && Halfway(end) > now ? Halfway(end) : end;
        _timer.Change(_checkAt - now, Timeout.InfiniteTimeSpan);
    }

    private TimeSpan Halfway(TimeSpan end) => end - (_limit.Silence / 2);

    private void Check()
    {
        // A timer may fire a little early, and must not then be set for the same moment again.
        var now = new TimeSpan(Math.Max(Elapsed.Ticks, _checkAt.Ticks));
        if (_hasProbed)
            _aliveAt = _node.AliveAt - StartedAt;
        var end = _limit.End(new(Volatile.Read(ref _heardAt)), _aliveAt);
        Volatile.Write(ref _allowed, end.Ticks);
        if (now >= end)
        {
            _ended.Cancel();
            return;
        }

        _hasProbed = now >= Halfway(end) && _limit.ProbeIfOverfull?.Invoke() == true;
        Watch(end, now);
    }
}
