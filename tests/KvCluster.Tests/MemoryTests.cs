using System.Collections.Concurrent;
using System.Diagnostics;
using Xunit.Abstractions;

namespace KvCluster.Tests;

[Needs(Need.Time)]
public sealed class MemoryTests(ITestOutputHelper output) : IDisposable
{
    private const long Limit = 512 << 20;

    private static readonly int Clients = LongRun.Number("KV_MEMORY_CLIENTS", 400);
    private static readonly int Rounds = LongRun.Number("KV_MEMORY_ROUNDS", 1);
    private static readonly byte[] Value = new byte[1 << 20];

    private readonly Cluster _cluster = Cluster.Of(3);
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    [Fact]
    public async Task A_burst_of_large_values_waits_a_flood_gets_503_and_the_nodes_stay_within_their_limit()
    {
        foreach (var node in _cluster.Nodes)
        {
            // The heap limit that the runtime derives from such a container.
            node.Variables["DOTNET_GCHeapHardLimit"] = $"{Limit / 4 * 3:x}";
            node.Variables["KV_SIZING"] = "machine";
            _cluster.Launch(
                node, "--set", "kv.http.max-value-size=1GiB", "--set", "kv.replication.deadline=30s",
                "--set", "kv.replication.slow-after=30s", "--set", "kv.peers.silent-after=30s");
        }

        await Task.WhenAll(_cluster.Nodes.Select(node => node.WaitUntilReady()));
        await Eventually.Holds(
            () => Send(0, "read&ack=3&from=3", Value), status => status == 201, "a write", TimeSpan.FromSeconds(30));

        // Twice what one node's budget holds.
        var burst = await Task.WhenAll(Enumerable.Range(0, 24).Select(client => Send(0, $"k{client}", Value)));
        Assert.Equal([201], burst.Distinct());
        Assert.Equal([201, 503], await Load(client => Send(client, $"k{client}", Value)));
        await AllIsReturned();
        Assert.Equal([200], (await Load(client => Send(client, "read", null))).Except([503]));
        await AllIsReturned();
        Assert.Equal(413, await Send(0, "huge", new byte[5 << 20]));
        foreach (var node in _cluster.Nodes)
        {
            using var process = Process.GetProcessById(node.Process.Id);
            output.WriteLine($"{node.Name}: a peak of {process.PeakWorkingSet64 >> 20} MiB");
            Assert.InRange(process.PeakWorkingSet64, 1, Limit);
            Assert.Contains("limits values to 2097152 bytes", node.Process.Output);
            Assert.DoesNotContain(nameof(OutOfMemoryException), node.Process.Output);
        }
    }

    public void Dispose()
    {
        _http.Dispose();
        _cluster.Dispose();
    }

    private Task AllIsReturned() => Task.WhenAll(_cluster.Nodes.Select(node => Eventually.Holds(
        async () => (await _http.GetStringAsync(new Uri(node.Url, "/metrics"))).Split('\n')
            .Count(line => line.Split('{', ' ') is ["kv_memory_in_flight_bytes", _, "0"]),
        empty => empty == 2, "both budgets are empty", TimeSpan.FromSeconds(40))));

    /// <returns>The statuses that occurred, in order.</returns>
    private async Task<IEnumerable<int>> Load(Func<int, Task<int>> request)
    {
        var statuses = new ConcurrentBag<int>();
        await Task.WhenAll(Enumerable.Range(0, Clients).Select(async client =>
        {
            for (var round = 0; round < Rounds; round++)
                statuses.Add(await request(client));
        }));
        output.WriteLine(string.Join(", ", statuses.CountBy(status => status)));
        return statuses.Distinct().Order();
    }

    private async Task<int> Send(int client, string key, byte[]? value)
    {
        var url = new Uri(_cluster[client % 3].Url, $"/v0/entity?id={key}");
        using var response = await (value is null
            ? _http.GetAsync(url)
            : _http.PutAsync(url, new ByteArrayContent(value)));
        return (int)response.StatusCode;
    }
}
