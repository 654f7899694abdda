namespace KvBench;

/// <summary>Writes every key of the load once, so that no GET of it is a 404.</summary>
internal static class Filler
{
    /// <summary>The keys of <c>bench/lua/keys.lua</c>: key1 to key100000.</summary>
    private const int Keys = 100_000;

    /// <param name="node">The server that gets the writes.</param>
    /// <param name="connections">The most connections to open.</param>
    /// <param name="keys">How many to write.</param>
    /// <exception cref="HttpRequestException">A write was not acknowledged.</exception>
    public static async Task Fill(Uri node, int connections, int keys = Keys, Credentials? credentials = null)
    {
        using var handler = new SocketsHttpHandler { MaxConnectionsPerServer = connections };
        using var http = new HttpClient(handler) { BaseAddress = node };
        credentials?.ApplyTo(handler, http);
        var options = new ParallelOptions { MaxDegreeOfParallelism = connections };
        await Parallel.ForEachAsync(Enumerable.Range(1, keys), options, async (number, cancellation) =>
        {
            using var value = new StringContent($"value{number % 1000 + 1}");
            using var answer = await http.PutAsync($"/v0/entity?id=key{number}", value, cancellation);
            answer.EnsureSuccessStatusCode();
        });
    }
}
