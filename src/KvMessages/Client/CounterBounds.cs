namespace KvMessages.Client;

/// <summary>The lowest and the highest sum that an increment may move to; null = any.</summary>
internal sealed record CounterBounds(long? Min, long? Max)
{
    /// <summary>Only the bound ahead counts, so a counter that is beyond one can come back in steps.</summary>
    public bool Forbid(long value, long by)
    {
        var sum = (Int128)value + by;
        return (by < 0 && Min is { } min && sum < min) || (by > 0 && Max is { } max && sum > max);
    }
}
