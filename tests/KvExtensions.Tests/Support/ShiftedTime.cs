namespace KvExtensions.Tests.Support;

/// <summary>A clock that runs in real time, and is wrong by <paramref name="offset"/>.</summary>
internal sealed class ShiftedTime(TimeSpan offset) : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + offset;
}
