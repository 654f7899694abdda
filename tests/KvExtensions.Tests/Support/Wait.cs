using KvCluster.Tests;

namespace KvExtensions.Tests.Support;

internal static class Wait
{
    public static TimeSpan Limit { get; } = TimeSpan.FromSeconds(60);

    public static Task Until(Func<bool> condition, string what) => Until(() => Task.FromResult(condition()), what);

    public static Task Until(Func<Task<bool>> condition, string what) =>
        Eventually.Holds(condition, holds => holds, what, Limit);
}
