using System.Net;
using KvNode.Replica.Journaling;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging;

namespace KvNode.Tests.Storage;

/// <summary>A node in this process, alone in its ring, that stores in PostgreSQL and stops without a flush.</summary>
internal sealed class PostgresNode : IAsyncDisposable
{
    private readonly RecordingLog _log = new(LogLevel.Information);
    private readonly HttpClient _client = new();

    public NodeHost Host { get; private set; } = null!;

    public string Log => string.Join('\n', _log.Lines);

    public static async Task<PostgresNode> Start(string folder, string connection, params string[] more)
    {
        string[] assignments =
        [
            "kv.node.remote-port=0", $"kv.node.data={folder}", "kv.http.port=0", "kv.pbm.enabled=off",
            "kv.storage.provider=postgres", $"kv.storage.postgres.connection-string={connection}",
            "kv.storage.postgres.schema=node", "kv.storage.restart-backoff-min=10ms", "kv.shutdown.flush-timeout=0s",
            "kv.cluster.enabled=off", .. more,
        ];
        var node = new PostgresNode();
        node.Host = await NodeHost.StartAsync(
            NodeSettings.Read(ConfigLayers.Load([], assignments)), node._log, TimeProvider.System).WithoutProbes();
        node._client.BaseAddress = new Uri($"http://127.0.0.1:{node.Host.HttpPort}/v0/entity");
        return node;
    }

    /// <returns>Whether the write was acknowledged.</returns>
    public async Task<bool> TryPut(string key)
    {
        using var response = await _client.PutAsync($"?id={key}&timeout=30000", new StringContent(key));
        return response.StatusCode == HttpStatusCode.Created;
    }

    public Task Put(string key) => Eventually.Holds(() => TryPut(key), $"'{key}' is acknowledged");

    public Task Flush(string actor = Journal.Name) =>
        Host.System.ActorSelection($"/user/{actor}").Ask<FlushDone>(new FlushNow(), Eventually.Patience);

    public async Task Has(params string[] keys)
    {
        foreach (var key in keys)
            Assert.Equal(key, await _client.GetStringAsync($"?id={key}&timeout=30000"));
    }

    public async Task<string?> ETagOf(string key)
    {
        using var response = await _client.GetAsync($"?id={key}&timeout=30000");
        return response.Headers.ETag?.Tag;
    }

    /// <param name="url">Relative to <c>/v0/entity</c>.</param>
    public async Task<HttpStatusCode> StatusOf(string url)
    {
        using var response = await _client.GetAsync($"{url}&timeout=30000");
        return response.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await Host.StopAsync();
    }
}
