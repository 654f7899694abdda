namespace Akka.Kv.Client.Transport.Calls;

/// <summary>
/// When a <see cref="Call"/> gives up. Each method is one rule that moves this moment. Moments are by the client's
/// <see cref="Clock"/>. Not for concurrent use.
/// </summary>
/// <param name="first">The deadline with which the call begins.</param>
internal sealed class CallDeadline(Clock clock, Deadline first)
{
    private readonly bool _isUrgent = first.IsUrgent;
    private TimeSpan _endsAt = first.At;

    /// <summary>Negative once the deadline has passed.</summary>
    public TimeSpan Left => _endsAt - clock.Now;

    /// <summary>A call of which a part was served gets a whole timeout for the rest.</summary>
    public void Renew(Deadline next) => _endsAt = next.At;

    /// <summary>For a call that fails fast, once its key has proved to lack a majority.</summary>
    public void EndNow() => _endsAt = clock.Now;

    /// <summary>For a call that fails fast while the ring is down. It never adds time.</summary>
    public void ShortenTo(TimeSpan left)
    {
        if (Left > left)
            _endsAt = clock.Now + left;
    }

    /// <summary>Lets a bulk command outwait a busy ring, by one refusal at a time.</summary>
    /// <param name="nextTry">The pause that the node has asked for, and a whole timeout after it.</param>
    /// <param name="patience">What is left of the limit of <see cref="BusyWait"/>.</param>
    public void RestartAfterRefusal(TimeSpan refusedAt, TimeSpan nextTry, TimeSpan patience) =>
        _endsAt = refusedAt + TimeSpan.Min(patience, nextTry);

    /// <summary>Time in a queue that moves is not counted, unless the call is urgent.</summary>
    /// <param name="movedAt">When the queue last moved.</param>
    /// <param name="leftAtEntry">What was <see cref="Left"/> when the call entered the queue.</param>
    public void ExcludeTimeInQueue(TimeSpan movedAt, TimeSpan leftAtEntry)
    {
        if (!_isUrgent && movedAt + leftAtEntry > _endsAt)
            _endsAt = movedAt + leftAtEntry;
    }

    /// <summary>The time that <see cref="Deadline.MinAttempt"/> has added to an attempt is not counted.</summary>
    /// <param name="took">How long the attempt lasted.</param>
    /// <param name="share">The time that it would have had without the minimum.</param>
    /// <param name="granted">The time that it had.</param>
    public void ExcludeOvertime(TimeSpan took, TimeSpan share, TimeSpan granted)
    {
        if (took > share)
            _endsAt += TimeSpan.Min(took, granted) - share;
    }

    /// <summary>An attempt's time behind earlier uploads is not counted, unless the call is urgent.</summary>
    public void ExcludeTimeBehindUploads(TimeSpan waited)
    {
        if (!_isUrgent)
            _endsAt += waited;
    }
}
