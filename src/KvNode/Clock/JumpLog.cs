namespace KvNode.Clock;

/// <summary>
/// The recent jumps of ring time ahead of the monotonic clock. A jump expires values early, but the holder of a lease
/// goes by its own monotonic clock, and works on. Times are in milliseconds, and an <em>offset</em> is ring time minus
/// the monotonic clock. One thread applies the polls, and all may ask.
/// </summary>
internal sealed class JumpLog(long maxDrift)
{
    /// <summary>How long a jump counts. It outlasts the usual leases, and bounds the wait for a long one.</summary>
    public const long Retention = 60_000;

    /// <summary>When the poll after the first answer is overdue; null before that answer.</summary>
    private long? _startEndsAt;

    /// <summary>Null during the start, in which ring time moves because the node learns it.</summary>
    private volatile Polled? _last;

    /// <param name="offset">After the poll. It has bounds, since the process may stall between two clocks.</param>
    public void Apply(ClockPoll poll, ClockReading offset)
    {
        if (poll.IsAnswered)
            _startEndsAt ??= poll.LapsesAt;
        var hasReadAll = poll.IsAnswered && poll.Peers.Count == poll.Members - 1;
        if (_last is not null || hasReadAll || poll.Steady > _startEndsAt)
            _last = new Polled(offset, [.. Recent(poll.Steady, offset)]);
    }

    /// <summary>For how much longer a value would live without the jumps, while they count; 0 = no longer.</summary>
    /// <param name="stampedAt">The time of the value's tag.</param>
    public long TimeLeft(long stampedAt, long expiresAt, long steady, ClockReading offset) => Recent(steady, offset)
        .Where(jump => Math.Min(stampedAt, expiresAt) < jump.Noticed + Math.Min(jump.To, jump.From + maxDrift))
        .Select(jump => Math.Min(expiresAt - jump.From, jump.Noticed + Retention) - steady)
        .Append(0).Max();

    /// <summary>What ring time would be without the jumps that count; null if there are none.</summary>
    public long? TimeWithout(long steady, ClockReading offset) =>
        steady + Recent(steady, offset).Min(jump => (long?)jump.From);

    /// <summary>Includes a jump that no poll has seen yet, since a request may be the first to meet it.</summary>
    private IEnumerable<Jump> Recent(long steady, ClockReading offset)
    {
        if (_last is not { } last)
            return [];
        var polled = last.Jumps.Where(jump => steady < jump.Noticed + Retention);
        return offset.Lowest - last.Offset.Highest > StepCheck.LeastStep
            ? polled.Append(new Jump(steady, last.Offset.Lowest, offset.Lowest))
            : polled;
    }

    private sealed record Polled(ClockReading Offset, Jump[] Jumps);

    /// <summary>
    /// It has shortened the values that were stamped before it. Their tags are below the new time, and at most
    /// <c>max-drift</c> ahead of the old one.
    /// </summary>
    /// <param name="Noticed">By the monotonic clock.</param>
    /// <param name="From">The offset before it.</param>
    /// <param name="To">The offset after it.</param>
    private readonly record struct Jump(long Noticed, long From, long To);
}
