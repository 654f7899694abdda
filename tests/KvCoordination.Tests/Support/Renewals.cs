using Akka.Kv.Client;

namespace KvCoordination.Tests.Support;

internal static class Renewals
{
    /// <summary>Until a lease's key has been written this many more times, by its one holder.</summary>
    public static async Task WaitFor(KvClient client, string key, int count)
    {
        var seen = new HashSet<KvVersion>();
        await Eventually.Holds(
            async () => await client.GetAsync(key) is { } entry && seen.Add(entry.Version) && seen.Count > count,
            $"{count} renewals of {key}");
    }
}
