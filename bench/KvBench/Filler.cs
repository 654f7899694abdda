using System.Globalization;

namespace KvBench;

/// <summary>Writes every key of the load once, so that no GET of it is a 404.</summary>
internal static class Filler
{
    /// <summary>The keys of <c>bench/lua/keys.lua</c>: key1 to key100000.</summary>
    private const int Keys = 100_000;

    /// <summary>Writes the keys through a node of this store.</summary>
    public static Task Fill(Uri node, int connections, int keys = Keys, Credentials? credentials = null) => Fill(
        node, connections,
        (key, value) => new HttpRequestMessage(HttpMethod.Put, $"/v0/entity?id={key}")
        {
            Content = new StringContent(value),
        },
        keys, credentials);

    /// <param name="node">The server that gets the writes.</param>
    /// <param name="connections">The most connections to open.</param>
    /// <param name="put">Makes the request for a key and a value.</param>
    /// <param name="keys">How many to write.</param>
    /// <exception cref="HttpRequestException">A write was not acknowledged.</exception>
    public static async Task Fill(
        Uri node, int connections, Func<string, string, HttpRequestMessage> put, int keys = Keys,
        Credentials? credentials = null)
    {
        using var handler = new SocketsHttpHandler { MaxConnectionsPerServer = connections };
        using var http = new HttpClient(handler) { BaseAddress = node };
        credentials?.ApplyTo(handler, http);
        var options = new ParallelOptions { MaxDegreeOfParallelism = connections };
        await Parallel.ForEachAsync(Enumerable.Range(1, keys), options, async (number, cancellation) =>
        {
            using var request = put(
                string.Create(CultureInfo.InvariantCulture, $"key{number}"),
                string.Create(CultureInfo.InvariantCulture, $"value{number % 1000 + 1}"));
            using var answer = await http.SendAsync(request, cancellation);
            answer.EnsureSuccessStatusCode();
        });
    }
}
