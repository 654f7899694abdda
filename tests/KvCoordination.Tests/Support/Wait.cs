using Akka.Kv.Client;
using KvCluster.Tests;

namespace KvCoordination.Tests.Support;

internal static class Wait
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    public static Task Until(Func<bool> condition, string what) => Until(() => Task.FromResult(condition()), what);

    public static Task Until(Func<Task<bool>> condition, string what) =>
        Eventually.Holds(condition, holds => holds, what, Limit, everyMs: 25);

    /// <summary>Until a lease's key has been written so many more times, by its one holder.</summary>
    public static async Task ForRenewals(KvClient client, string key, int count)
    {
        var seen = new HashSet<KvVersion>();
        await Until(
            async () => await client.GetAsync(key) is { } entry && seen.Add(entry.Version) && seen.Count > count,
            $"{count} renewals of {key}");
    }
}
