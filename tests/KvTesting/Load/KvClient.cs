using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace KvTesting.Load;

/// <summary>A client over HTTP that knows nothing of the store but its documented API.</summary>
/// <param name="connect">Makes the connections; null = as usual.</param>
public sealed class KvClient(
    Uri node, Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>>? connect = null) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { ConnectCallback = connect })
    {
        Timeout = Eventually.Patience,
    };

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

    public void Dispose() => _http.Dispose();

    private async Task<Answer> Send(
        HttpMethod method, string key, string quorum, string? value, string? condition = null, string route = "entity")
    {
        var clock = Stopwatch.StartNew();
        try
        {
            var uri =
                new Uri(node, $"/v0/{route}?id={Uri.EscapeDataString(key)}{(quorum.Length == 0 ? "" : "&" + quorum)}");
            using var request = new HttpRequestMessage(method, uri);
            if (value is not null)
                request.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(value));
            if (condition?.Split(": ") is [var header, var tags])
                request.Headers.Add(header, tags);
            using var response = await _http.SendAsync(request);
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
}
