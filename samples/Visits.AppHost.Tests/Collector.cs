using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Visits.AppHost.Tests;

/// <summary>Stands in for the dashboard's OTLP/HTTP endpoint.</summary>
internal sealed class Collector : IAsyncDisposable
{
    private readonly WebApplication _server = WebApplication.CreateSlimBuilder().Build();

    private readonly Dictionary<string, Channel<(string ApiKey, string Body)>> _exports = new()
    {
        ["traces"] = Channel.CreateUnbounded<(string, string)>(),
        ["metrics"] = Channel.CreateUnbounded<(string, string)>(),
    };

    public async Task<string> StartAsync()
    {
        _server.Urls.Add("http://127.0.0.1:0");
        _server.MapPost("/v1/{signal}", async (string signal, HttpRequest request) =>
        {
            // Names appear in protobuf as plain text.
            using var body = new StreamReader(request.Body, Encoding.Latin1);
            var export = (request.Headers["x-otlp-api-key"].ToString(), await body.ReadToEndAsync());
            await _exports[signal].Writer.WriteAsync(export);
        });
        await _server.StartAsync();
        return _server.Urls.Single();
    }

    /// <summary>Waits for an export that has this text, and returns its API key.</summary>
    public async Task<string> ReceiveAsync(string signal, string text, CancellationToken limit) =>
        (await _exports[signal].Reader.ReadAllAsync(limit).FirstAsync(export => export.Body.Contains(text), limit))
        .ApiKey;

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
