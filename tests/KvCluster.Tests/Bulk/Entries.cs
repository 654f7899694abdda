namespace KvCluster.Tests.Bulk;

/// <summary>Writes and reads entries by plain HTTP, so that neither command is checked by the other.</summary>
internal sealed class Entries(Uri node) : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly HttpClient _http = new() { BaseAddress = node };

    public async Task Put(string key, byte[] value, long ttl = 0) =>
        (await Succeed(() => _http.PutAsync(
            $"/v0/entity?id={Uri.EscapeDataString(key)}&ttl={ttl}ms", new ByteArrayContent(value)))).Dispose();

    /// <returns>The entries, with the prefix cut off their keys.</returns>
    public async Task<List<Entry>> Under(string prefix)
    {
        var entries = new List<Entry>();
        for (var after = ""; after is not null;)
        {
            var query = $"prefix={Uri.EscapeDataString(prefix)}&after={Uri.EscapeDataString(after)}";
            using var answer = await Succeed(() => _http.GetAsync($"/v0/keys?{query}&values=1&limit=1000"));
            var page = (await answer.Content.ReadFromJsonAsync<Page>())!;
            entries.AddRange(page.Entries.Select(entry => entry with { Key = entry.Key[prefix.Length..] }));
            after = page.Next;
        }

        return entries;
    }

    public void Dispose() => _http.Dispose();

    /// <summary>On a busy machine, a node may miss a deadline.</summary>
    private static Task<HttpResponseMessage> Succeed(Func<Task<HttpResponseMessage>> send) =>
        Eventually.Holds(send, answer => answer.IsSuccessStatusCode, "a request succeeds", Limit, everyMs: 100);

    /// <param name="Value">In Base64.</param>
    /// <param name="ExpiresAt">In Unix milliseconds.</param>
    internal sealed record Entry(string Key, string Value, long? ExpiresAt = null);

    private sealed record Page(Entry[] Entries, string? Next);
}
