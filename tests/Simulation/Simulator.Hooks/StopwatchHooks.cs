using System.Diagnostics;

namespace Simulator.Hooks;

/// <summary>
/// Time since a machine was started, whenever the stopwatch was: Akka.NET has one for all actor systems of a process,
/// and uses differences.
/// </summary>
[Replaces("System.Diagnostics.Stopwatch")]
public static class StopwatchHooks
{
    public static TimeSpan Elapsed(Stopwatch stopwatch) =>
        VirtualRuntime.Current is { } runtime ? ElapsedOf(runtime.Time) : stopwatch.Elapsed;

    public static long ElapsedMilliseconds(Stopwatch stopwatch) => (long)Elapsed(stopwatch).TotalMilliseconds;

    public static long ElapsedTicks(Stopwatch stopwatch) => VirtualRuntime.Current is { } runtime
        ? (long)((Int128)ElapsedOf(runtime.Time).Ticks * Stopwatch.Frequency / TimeSpan.TicksPerSecond)
        : stopwatch.ElapsedTicks;

    private static TimeSpan ElapsedOf(TimeProvider time) => time.GetElapsedTime(0);
}
