namespace KvBench;

/// <summary>The variable <c>KV_BENCH_SCALE</c> multiplies durations and counts that have no option.</summary>
internal static class Scale
{
    private static readonly double Factor = double.Parse(Environment.GetEnvironmentVariable("KV_BENCH_SCALE") ?? "1");

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds * Factor);

    public static int Count(int count) => (int)Math.Ceiling(count * Factor);
}
