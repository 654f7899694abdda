namespace KvHttp.Tests.Traffic;

/// <summary>A clock that a test sets; its timestamps are milliseconds.</summary>
/// <remarks>Unlike those of <c>FakeTimeProvider</c> its timestamps are not ticks, so a mix-up shows.</remarks>
internal sealed class SetClock : TimeProvider
{
    public const long Start = 1_700_000_000_000;

    public TimeSpan Passed { get; set; }

    public override long TimestampFrequency => 1_000;

    public override long GetTimestamp() => (long)Passed.TotalMilliseconds;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(Start) + Passed;
}
