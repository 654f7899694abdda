namespace KvNode.Tests;

/// <summary>The clock that deadlines belong to; it stands still until it is set.</summary>
internal sealed class HandClock : ITimeProvider
{
    public DateTimeOffset Now => DateTimeOffset.UnixEpoch + MonotonicClock;

    public TimeSpan MonotonicClock { get; set; }

    public TimeSpan HighResMonotonicClock => MonotonicClock;
}
