using System.Globalization;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace KvTesting.Load;

/// <summary>A client over HTTP that knows nothing of the store but its documented API.</summary>
/// <param name="http">Is disposed with it. For a secured ring, it has the CA and an API key.</param>
public sealed class RawClient(Uri node, HttpClient http) : IDisposable
{
    /// <param name="connect">Makes the connections; null = as usual.</param>
    public RawClient(Uri node, Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>>? connect = null)
        : this(node, new HttpClient(new SocketsHttpHandler { ConnectCallback = connect })
        {
            Timeout = Eventually.Patience,
        })
    {
    }

    public Task<Answer> Put(string key, string value, string quorum = "") => Send(HttpMethod.Put, key, quorum, value);

    public Task<Answer> Get(string key, string quorum = "") => Send(HttpMethod.Get, key, quorum, null);

    public Task<Answer> Delete(string key, string quorum = "") => Send(HttpMethod.Delete, key, quorum, null);

    /// <param name="condition">A header line, as <c>If-Match: *</c>.</param>
    public Task<Answer> PutIf(string condition, string key, string value, string parameters = "") =>
        Send(HttpMethod.Put, key, parameters, value, condition);

    /// <inheritdoc cref="PutIf"/>
    public Task<Answer> DeleteIf(string condition, string key) => Send(HttpMethod.Delete, key, "", null, condition);

    /// <summary>A long poll.</summary>
    public Task<Answer> Poll(string key, ulong? seen, int wait = 30_000) =>
        Send(HttpMethod.Get, key, $"seen={(seen is null ? "none" : $"{seen:x16}")}&wait={wait}", null, route: "watch");

    /// <param name="operations">Objects with the members of the JSON. A <c>byte[]</c> becomes Base64.</param>
    public Task<Answer> Transact(params IEnumerable<object> operations) => Call(
        HttpMethod.Post, "/v0/transaction",
        new StringContent(JsonSerializer.Serialize(new { operations }), Encoding.UTF8, "application/json"));

    /// <summary>Any other request.</summary>
    /// <param name="target">The path and the query.</param>
    /// <param name="condition">A header line, as <c>If-Match: *</c>.</param>
    public async Task<Answer> Call(HttpMethod method, string target, HttpContent? body = null, string? condition = null)
    {
        var clock = Stopwatch.StartNew();
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(node, target));
            request.Content = body;
            if (condition?.Split(": ") is [var header, var tags])
                request.Headers.Add(header, tags);
            using var response = await http.SendAsync(request);
            return new Answer(response.StatusCode, await response.Content.ReadAsStringAsync(), null, clock.Elapsed)
            {
                Version = response.Headers.ETag is { } tag
                    ? ulong.Parse(tag.Tag.Trim('"'), NumberStyles.HexNumber, CultureInfo.InvariantCulture)
                    : null,
            };
        }
        catch (HttpRequestException failure) when (failure.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return new Answer(null, "", failure.Message, clock.Elapsed) { IsRefused = true };
        }
        // HttpClient lets the socket's own error through when a node dies between its accept and the request.
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException or SocketException)
        {
            return new Answer(null, "", failure.Message, clock.Elapsed);
        }
    }

    /// <summary>The entries of all pages of a listing, with their values. A page that fails is asked again.</summary>
    /// <param name="parameters">More of the query, as <c>view=1a1fc30134807e32</c>.</param>
    public async Task<List<JsonNode>> List(string prefix, string parameters = "")
    {
        var entries = new List<JsonNode>();
        var query = $"prefix={Uri.EscapeDataString(prefix)}&values=1&limit=1000{More(parameters)}";
        for (var after = ""; after is not null;)
        {
            var target = $"/v0/keys?{query}&after={Uri.EscapeDataString(after)}";
            var answer = await Eventually.Holds(
                () => Call(HttpMethod.Get, target), get => !get.IsUnserved, $"GET {target}", Eventually.Patience);
            Assert.True(answer.IsSuccess, $"{answer}");
            var page = JsonNode.Parse(answer.Body)!;
            entries.AddRange(page["entries"]!.AsArray().Select(entry => entry!));
            after = (string?)page["next"];
        }

        return entries;
    }

    public void Dispose() => http.Dispose();

    private static string More(string parameters) => parameters.Length == 0 ? "" : $"&{parameters}";

    private Task<Answer> Send(
        HttpMethod method, string key, string quorum, string? value, string? condition = null, string route = "entity")
    {
        var body = value is null ? null : new ByteArrayContent(Encoding.UTF8.GetBytes(value));
        return Call(method, $"/v0/{route}?id={Uri.EscapeDataString(key)}{More(quorum)}", body, condition);
    }
}
