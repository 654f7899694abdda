using System.Numerics;

namespace KvHttp.Traffic;

/// <summary>
/// Buckets for latencies from 100 ns to 214 s, 16 per doubling. A bucket's midpoint is within 1/32 of its values.
/// </summary>
internal static class LatencyScale
{
    public const int Buckets = (LongestBits - StepBits + 1) * Steps;

    private const int StepBits = 4;
    private const int Steps = 1 << StepBits;
    private const int LongestBits = 31;
    private const long Longest = (1L << LongestBits) - 1;

    /// <summary>Latencies beyond the scale fall into the last bucket.</summary>
    public static int BucketOf(TimeSpan latency)
    {
        var ticks = (uint)Math.Clamp(latency.Ticks, 0, Longest);
        if (ticks < Steps)
            return (int)ticks;
        var shift = BitOperations.Log2(ticks) - StepBits;
        return (shift << StepBits) + (int)(ticks >> shift);
    }

    public static TimeSpan MiddleOf(int bucket)
    {
        if (bucket < 2 * Steps)
            return TimeSpan.FromTicks(bucket);
        var shift = (bucket >> StepBits) - 1;
        var least = (long)(Steps + bucket % Steps) << shift;
        return TimeSpan.FromTicks(least + (1L << shift) / 2);
    }
}
