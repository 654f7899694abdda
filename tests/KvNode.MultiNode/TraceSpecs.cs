using System.Collections.Concurrent;
using System.Diagnostics;
using KvMessages;

namespace KvNode.MultiNode;

/// <summary>One request leaves one trace, on whichever nodes it was worked on.</summary>
[Collection(nameof(SharedRing))]
public sealed class TraceSpecs : IDisposable
{
    private const string ClientSpan = "b7ad6b7169203331";

    private readonly string _trace = ActivityTraceId.CreateRandom().ToHexString();
    private readonly ConcurrentQueue<Activity> _spans = new();
    private readonly ActivityListener _listener;
    private readonly HttpClient _http = new();
    private readonly TestCluster _cluster;

    public TraceSpecs(SharedRing ring)
    {
        _cluster = ring.Cluster;
        _listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == Spans.SourceName,
            Sample = (ref ActivityCreationOptions<ActivityContext> options) => IsOurs(options.TraceId)
                ? ActivitySamplingResult.AllDataAndRecorded
                : ActivitySamplingResult.None,
            // Who listens gets what other listeners want, too.
            ActivityStopped = span =>
            {
                if (IsOurs(span.TraceId))
                    _spans.Enqueue(span);
            },
        };
        ActivitySource.AddActivityListener(_listener);
    }

    public void Dispose()
    {
        _listener.Dispose();
        _http.Dispose();
    }

    [Fact]
    public async Task Three_nodes_a_write_is_one_trace_from_its_client_to_each_replica()
    {
        await Send(HttpMethod.Put, "ack=3&from=3");

        var request = Assert.Single(await Ended("PUT /v0/entity", 1));
        var write = Assert.Single(await Ended("kv.write", 1));
        var asks = await Ended("kv.ask", 3);
        var replicas = await Ended("kv.replica", 3);

        Assert.Equal(ClientSpan, request.ParentSpanId.ToHexString());
        Assert.Equal(201, request.GetTagItem("http.response.status_code"));
        Assert.Equal(request.SpanId, write.ParentSpanId);
        Assert.All(asks, ask => Assert.Equal(write.SpanId, ask.ParentSpanId));
        Assert.Equal(
            _cluster.Nodes.Select(node => node.Address).Order(),
            asks.Select(ask => (string)ask.GetTagItem("server.address")!).Order());
        Assert.Equal(
            asks.Select(ask => ask.SpanId.ToHexString()).Order(),
            replicas.Select(replica => replica.ParentSpanId.ToHexString()).Order());
    }

    [Fact]
    public async Task Three_nodes_a_read_is_one_trace_as_well()
    {
        await Send(HttpMethod.Get, "ack=2&from=3");

        var read = Assert.Single(await Ended("kv.read", 1));

        Assert.All(await Ended("kv.ask", 2), ask => Assert.Equal(read.SpanId, ask.ParentSpanId));
        await Ended("kv.replica", 2);
    }

    /// <summary>Other specs' requests have other traces.</summary>
    private bool IsOurs(ActivityTraceId trace) => trace.ToHexString() == _trace;

    private async Task Send(HttpMethod method, string quorum)
    {
        var uri = new Uri($"http://127.0.0.1:{_cluster[0].Host.HttpPort}/v0/entity?id={_trace}&{quorum}");
        using var request = new HttpRequestMessage(method, uri) { Content = new ByteArrayContent("v"u8.ToArray()) };
        request.Headers.Add("traceparent", $"00-{_trace}-{ClientSpan}-01");
        using var response = await _http.SendAsync(request);
    }

    /// <summary>A span may end after the client has its answer.</summary>
    private Task<List<Activity>> Ended(string name, int least) => Eventually.Holds(
        () => Task.FromResult(_spans.Where(span => span.DisplayName == name).ToList()),
        spans => spans.Count >= least,
        $"{least} spans {name} end",
        TimeSpan.FromSeconds(10));
}
