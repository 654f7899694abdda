namespace KvNode.MultiNode;

/// <summary>What a node sends to an OpenTelemetry collector.</summary>
public sealed class OtlpSpecs
{
    [Fact]
    public async Task A_node_that_stops_has_sent_its_metrics_and_traces()
    {
        using var collector = new Collector();
        using var folder = new TestFolder();
        await using var node = new TestNode(folder.Path, TimeSpan.Zero, relay: null);
        await node.Start([], $"kv.telemetry.otlp-endpoint=\"{collector.Url}\"", "kv.telemetry.trace-share=1");
        Assert.True((await node.Client.Put("k", "v")).IsSuccess);

        await node.Stop();

        Assert.Contains(
            collector.Received, sent => sent.Path == "/v1/metrics" && sent.Text.Contains("kv.request.duration"));
        Assert.Contains(
            collector.Received, sent => sent.Path == "/v1/traces" && sent.Text.Contains("PUT /v0/entity")
                && sent.Text.Contains("kv.replica") && sent.Text.Contains(node.Address));
    }
}
