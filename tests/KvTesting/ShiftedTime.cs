namespace KvTesting;

/// <summary>A clock that runs in real time, and is wrong by <paramref name="offset"/>.</summary>
public sealed class ShiftedTime(TimeSpan offset) : TimeProvider
{
    public TimeSpan Offset { get; set; } = offset;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Offset;
}
