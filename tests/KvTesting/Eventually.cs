namespace KvTesting;

/// <summary>Waiting for a condition with a deadline, never for a fixed time.</summary>
public static class Eventually
{
    /// <summary>How long to wait for what must happen, where the test does not care how soon.</summary>
    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(60);

    /// <summary>The limit for what one of the product's longer timeouts would bring about anyway.</summary>
    public static TimeSpan Soon { get; } = TimeSpan.FromSeconds(10);

    public static Task Holds(Func<bool> condition, string what, TimeSpan? limit = null) =>
        Holds(() => Task.FromResult(condition()), holds => holds, what, limit ?? Patience, everyMs: 5);

    public static Task Holds(Func<Task<bool>> condition, string what, TimeSpan? limit = null) =>
        Holds(condition, holds => holds, what, limit ?? Patience);

    /// <param name="everyMs">The pause between two looks.</param>
    /// <exception cref="TimeoutException">Names what did not happen, and the last answer that was seen.</exception>
    public static async Task<T> Holds<T>(
        Func<Task<T>> observe, Func<T, bool> condition, string what, TimeSpan limit, int everyMs = 10)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var seen = await observe();
            if (condition(seen))
                return seen;
            if (clock.Elapsed > limit)
                throw new TimeoutException($"{what}: not within {limit.TotalSeconds} s; last seen: {seen}");
            await Task.Delay(everyMs);
        }
    }
}
