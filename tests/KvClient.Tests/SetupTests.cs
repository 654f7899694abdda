using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Akka.Kv.Client.Tests;

public sealed class SetupTests
{
    [Theory]
    [InlineData("", "No node is configured")]
    [InlineData("localhost:8080", "'localhost:8080' is not an HTTP URL")]
    [InlineData("10.0.0.1", "'10.0.0.1' is not an HTTP URL")]
    [InlineData("http://me:secret@node", "The URL of node must have no user name")]
    public void A_wrong_address_is_named(string url, string message) =>
        Assert.StartsWith(message, Assert.Throws<ArgumentException>(() => new KvClient(url)).Message);

    [Fact]
    public void An_API_key_that_would_break_the_header_is_refused_and_not_shown()
    {
        var options = new KvClientOptions { ApiKey = "secret\r\nX: y" }.WithNodes("http://node");

        Assert.DoesNotContain("secret", Assert.Throws<ArgumentException>(() => new KvClient(options)).Message);
    }

    [Fact]
    public async Task What_the_store_cannot_hold_is_refused_before_it_is_sent()
    {
        using var node = new ScriptedNode(Reply.Created(1));
        using var kv = Clients.Of(node);

        foreach (var key in (string[])["", "a\ud800", new('é', 513)])
            await Assert.ThrowsAsync<ArgumentException>("key", () => kv.PutAsync(key, "v"));
        await Assert.ThrowsAnyAsync<ArgumentException>(() => kv.PutAsync("k", "\ud800"));
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => kv.PutAsync("k", "v", TimeSpan.Zero));

        Assert.Empty(node.Requests);
    }

    [Fact]
    public async Task A_tiny_ttl_does_not_become_forever()
    {
        using var node = new ScriptedNode(Reply.Created(1));
        using var kv = Clients.Of(node);

        await kv.PutAsync("k", "v", TimeSpan.FromTicks(1));

        Assert.Contains("&ttl=1ms ", node.Requests[0].Line);
    }

    [Theory]
    [InlineData("Nodes")]
    [InlineData("Nodes:0")]
    public async Task A_section_of_the_configuration_gives_the_options(string nodesKey)
    {
        using var node = new ScriptedNode(Reply.NotFound);
        var section = new ConfigurationBuilder().AddInMemoryCollection(
            [new(nodesKey, $"{node.Url}/kv/"), new("ApiKey", "secret"), new("Timeout", "00:01:00")]).Build();
        await using var provider = new ServiceCollection().AddKvClient(section).Services.BuildServiceProvider();

        await provider.GetRequiredService<KvClient>().GetAsync("k");

        Assert.StartsWith("GET /kv/v0/entity?id=k ", node.Requests[0].Line);
        Assert.Equal("Bearer secret", node.Requests[0].Headers["Authorization"]);
        Assert.Equal(60, provider.GetRequiredService<IOptions<KvClientOptions>>().Value.Timeout.TotalSeconds);
    }

    [Fact]
    public async Task Wrong_options_stop_the_host_s_start()
    {
        using var provider = new ServiceCollection().AddKvClient().Services.BuildServiceProvider();

        await Assert.ThrowsAsync<OptionsValidationException>(
            () => provider.GetRequiredService<IAsyncStartupValidator>().ValidateAsync());
    }

    [Fact]
    public async Task A_call_is_one_span_that_the_node_continues_and_that_names_no_key()
    {
        using var node = new ScriptedNode(Reply.Problem(503, "unavailable"), Reply.Unknown);
        using var kv = Clients.Of(node);
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == KvClient.ActivitySourceName,
            Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var parent = new Activity("test").Start();

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.PutAsync("private", "private"));

        var span = Assert.Single(spans, span => span.TraceId == parent.TraceId);
        Assert.Equal(("put", ActivityStatusCode.Error), (span.DisplayName, span.Status));
        Assert.Equal(new Uri(node.Url).Port, span.GetTagItem("server.port"));
        Assert.DoesNotContain("private", string.Concat(span.TagObjects));
        Assert.Contains($"{parent.TraceId}", node.Requests[1].Headers["traceparent"]);
    }
}
