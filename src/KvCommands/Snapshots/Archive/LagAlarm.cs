namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Warns each minute while a follower's newest point is a minute old. It has a timer of its own, since the follower
/// may be waiting for a silent ring or store.
/// </summary>
internal sealed class LagAlarm : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Progress _progress;
    private readonly TimeProvider _time;
    private readonly long _start;
    private readonly ITimer _timer;

    /// <summary>Until when the newest point is complete, counted from the start; null while none is known.</summary>
    private TimeSpan? _completeUntil;

    /// <summary>Null unless the lag was too long at the last check.</summary>
    private TimeSpan? _warnedAt;

    public LagAlarm(Progress progress, TimeProvider time)
    {
        (_progress, _time, _start) = (progress, time, time.GetTimestamp());
        _timer = time.CreateTimer(_ => Check(), state: null, Limit, Timeout.InfiniteTimeSpan);
    }

    private TimeSpan Now => _time.GetElapsedTime(_start);

    /// <param name="lag">For how long the point has been incomplete by now.</param>
    public void TakePoint(TimeSpan lag)
    {
        lock (_lock)
        {
            var completeUntil = lag > TimeSpan.Zero ? Now - lag : Now;
            if (_completeUntil is null || completeUntil > _completeUntil)
                _completeUntil = completeUntil;
            Check();
        }
    }

    /// <summary>Takes a point that the store holds already, unless a point is known.</summary>
    public void BeginWith(TimeSpan age)
    {
        lock (_lock)
        {
            if (_completeUntil is null)
                TakePoint(age);
        }
    }

    public void Dispose() => _timer.Dispose();

    private void Check()
    {
        lock (_lock)
        {
            var now = Now;
            var lag = now - (_completeUntil ?? TimeSpan.Zero);
            if (lag < Limit && _warnedAt is not null)
            {
                _progress.Note("The newest point is recent again.");
                _warnedAt = null;
            }
            else if (lag >= Limit && (_warnedAt is null || now - _warnedAt >= Limit))
            {
                Warn(lag);
                _warnedAt = now;
            }

            _timer.Change(Limit - (now - _warnedAt ?? lag), Timeout.InfiniteTimeSpan);
        }
    }

    private void Warn(TimeSpan lag) => _progress.Warn(
        (_completeUntil is null
            ? $"The follower has stored no point in the {lag.TotalSeconds:N0} s since it started."
            : $"The newest point lacks the writes of the last {lag.TotalSeconds:N0} s.")
        + " Unless a snapshot is being saved, check the place and 'akka-kv status'.");
}
