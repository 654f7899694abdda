using System.Text.Json;

namespace KvTesting.Releases;

/// <summary>What the client packages of commit 7476095 stored, under their default prefixes.</summary>
public static class ReleasedEntries
{
    public static string Folder { get; } = Path.Combine(Repository.Root, "tests/Released/7476095");

    public static Dictionary<string, byte[]> All { get; } =
        JsonSerializer.Deserialize<Dictionary<string, byte[]>>(File.ReadAllText($"{Folder}/packages.json"))!;

    /// <summary>Stores those under a prefix. They get no ttl, so that no test depends on the date.</summary>
    public static async Task Store(Akka.Kv.Client.KvClient client, string prefix)
    {
        var entries = All.Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(entries);
        await Task.WhenAll(entries.Select(entry => client.PutAsync(entry.Key, entry.Value)));
    }
}
