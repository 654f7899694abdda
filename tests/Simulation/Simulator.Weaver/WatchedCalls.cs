namespace Simulator.Weaver;

/// <summary>
/// The members of the runtime through which the clock, real timers, real chance and blocked or additional threads enter
/// a program. A call of one that no hook replaces would make two runs of one seed differ, or hang. And what is slow,
/// and always the same.
/// </summary>
internal static class WatchedCalls
{
    private static readonly Dictionary<string, string[]> Members = new()
    {
        ["System.DateTime"] = ["Now", "UtcNow", "Today"],
        ["System.DateTimeOffset"] = ["Now", "UtcNow"],
        ["System.Environment"] = ["TickCount", "TickCount64"],
        ["System.Diagnostics.Stopwatch"] =
            ["GetTimestamp", "GetElapsedTime", "Elapsed", "ElapsedMilliseconds", "ElapsedTicks"],
        ["System.TimeProvider"] = ["System"],
        ["System.Random"] = ["Shared"],
        ["System.Guid"] = ["NewGuid", "CreateVersion7"],
        ["System.Security.Cryptography.RandomNumberGenerator"] = ["Create", "Fill", "GetBytes", "GetInt32"],
        ["Akka.Util.ThreadLocalRandom"] = ["Current"],
        ["Akka.Configuration.Hocon.Parser"] = ["Parse"],
        ["System.Threading.Timer"] = [".ctor"],
        ["System.Timers.Timer"] = [".ctor"],
        ["System.Threading.PeriodicTimer"] = [".ctor"],
        ["System.Threading.Thread"] = [".ctor", "Sleep", "Join"],
        ["System.Threading.Tasks.Task"] = ["Delay", "Wait", "WaitAll", "WaitAny", "WaitAsync"],
        ["System.Threading.Tasks.Task`1"] = ["Result", "WaitAsync"],
        ["System.Threading.CancellationTokenSource"] = ["CancelAfter"],
        ["System.Threading.WaitHandle"] = ["WaitOne", "WaitAll", "WaitAny"],
        ["System.Threading.Monitor"] = ["Wait"],
        ["System.Threading.SemaphoreSlim"] = ["Wait"],
        ["System.Threading.ManualResetEventSlim"] = ["Wait"],
        ["System.Threading.CountdownEvent"] = ["Wait"],
        ["System.Threading.Barrier"] = ["SignalAndWait"],
        ["System.Collections.Concurrent.BlockingCollection`1"] = ["Add", "TryAdd", "Take", "TryTake"],
    };

    public static bool Contains(MethodReference called)
    {
        var type = called.DeclaringType.GetElementType().FullName;
        return (Members.TryGetValue(type, out var names) && names.Contains(CallName.ShortName(called)))
            || (type == "System.Random" && IsConstructor(called) && called.Parameters.Count == 0)
            || (type == "System.Threading.CancellationTokenSource" && IsConstructor(called) && called.HasParameters)
            || (IsAwaiter(type) && called.Name == "GetResult");
    }

    /// <summary>It blocks, but in what the compiler makes of <c>await</c>: that asks when the task is done.</summary>
    public static bool IsAwaiter(string type) =>
        type.StartsWith("System.Runtime.CompilerServices.", StringComparison.Ordinal)
        && type.Contains("TaskAwaiter", StringComparison.Ordinal);

    private static bool IsConstructor(MethodReference called) => called.Name == ".ctor";
}
