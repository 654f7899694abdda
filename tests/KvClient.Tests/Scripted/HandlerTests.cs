using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The application's own handlers sit between the client and its nodes.</summary>
public sealed class HandlerTests
{
    public enum Body
    {
        Untouched,
        Logged,
        Cloned,
        ClonedForRetry,
        Dropped,
        Replaced,
        SentAfterContinue,
    }

    [Theory]
    [InlineData(null, "akka-kv-dotnet")]
    [InlineData("shop/1.0", "shop/1.0")]
    public async Task A_request_has_a_User_Agent_and_the_application_s_own_comes_first(string? own, string sent)
    {
        using var node = new ScriptedNode(Reply.NotFound);
        using var http = new HttpClient();
        if (own is not null)
            http.DefaultRequestHeaders.UserAgent.ParseAdd(own);
        using var kv = new KvClient(Clients.OptionsFor(node), http);

        await kv.GetAsync("k");

        Assert.Equal(sent, Assert.Single(node.Requests).Headers["User-Agent"]);
    }

    [Theory]
    [InlineData(Body.Untouched, true)]
    [InlineData(Body.Logged, true)]
    [InlineData(Body.Cloned, true)]
    [InlineData(Body.Untouched, false)]
    [InlineData(Body.Logged, false)]
    [InlineData(Body.Cloned, false)]
    [InlineData(Body.ClonedForRetry, false)]
    public async Task A_retrying_handler_cannot_repeat_a_write(Body body, bool isRegistered)
    {
        using var node = new ScriptedNode(Reply.Unknown, Reply.Unknown, Reply.Created(1));
        await using var provider = Register(body, node.Url);
        using var http = new HttpClient(new Retrying(body) { InnerHandler = new SocketsHttpHandler() });
        using var kv = isRegistered ? provider.GetRequiredService<KvClient>() : new(Clients.OptionsFor(node), http);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.PutAsync("k", "first"));
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.DeleteAsync("k"));
        await kv.PutAsync("k", "last");

        Assert.Equal(["first", "", "last"], node.Requests.Select(request => request.Body));
    }

    public static IEnumerable<object[]> Increments =>
        from body in Enum.GetValues<Body>()
        from isRegistered in (bool[])[true, false]
        from isAnswered in (bool[])[true, false]
        select new object[] { body, isRegistered, isAnswered };

    [Theory]
    [MemberData(nameof(Increments))]
    public async Task An_increment_is_sent_once_though_it_needs_no_body(Body body, bool isRegistered, bool isAnswered)
    {
        using var node = new ScriptedNode(Reply.Of(200, "1"), isAnswered ? Reply.Unknown : Reply.Drop, Reply.Of(200));
        await using var provider = Register(body, node.Url);
        using var http = new HttpClient(new Retrying(body) { InnerHandler = new SocketsHttpHandler() });
        using var kv = isRegistered ? provider.GetRequiredService<KvClient>() : new(Clients.OptionsFor(node), http);

        Assert.Equal(1, await kv.IncrementAsync("k"));
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.IncrementAsync("k"));

        Assert.Equal(2, node.Requests.Count);
    }

    [Fact]
    public async Task A_hedging_handler_cannot_repeat_an_increment()
    {
        using var node = new ScriptedNode(Reply.Silence, Reply.Of(200, "2"));
        var services = new ServiceCollection();
        services.AddHttpClient("hedged").AddStandardHedgingHandler().Configure(options =>
            options.Hedging.DelayGenerator = async _ =>
            {
                await Eventually.Holds(() => node.Requests.Count > 0, "the first copy arrives");
                return TimeSpan.Zero;
            });
        await using var provider = services.BuildServiceProvider();
        using var http = provider.GetRequiredService<IHttpClientFactory>().CreateClient("hedged");
        using var kv = new KvClient(Clients.OptionsFor(node), http);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.IncrementAsync("k"));

        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_copied_write_learns_that_its_condition_failed()
    {
        using var node = new ScriptedNode(Reply.ConditionFailed);
        using var http = new HttpClient(new Retrying(Body.Cloned) { InnerHandler = new HttpClientHandler() });
        using var kv = new KvClient(Clients.OptionsFor(node), http);

        Assert.False((await kv.TryPutAsync("k", "v", KvCondition.Absent)).IsApplied);
    }

    [Fact]
    public async Task An_update_does_not_start_over_when_an_unobserved_copy_was_rejected()
    {
        using var node = new ScriptedNode(Reply.NotFound, Reply.Unknown, Reply.ConditionFailed);
        var unobserved = new SocketsHttpHandler { ActivityHeadersPropagator = null };
        using var http = new HttpClient(new Retrying(Body.Cloned) { InnerHandler = unobserved });
        using var kv = new KvClient(Clients.OptionsFor(node), http);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.UpdateTextAsync("k", _ => "1"));

        Assert.Equal(3, node.Requests.Count);
    }

    [Fact]
    public async Task A_logged_write_still_passes_over_a_dead_node_and_learns_that_its_condition_failed()
    {
        using var node = new ScriptedNode(Reply.ConditionFailed);
        await using var provider = Register(Body.Logged, $"http://127.0.0.1:{FreePorts.Next()}", node.Url);
        var kv = provider.GetRequiredService<KvClient>();

        // These keys begin at different nodes.
        foreach (var key in (string[])["a", "c"])
            Assert.False((await kv.TryPutAsync(key, "v", KvCondition.Absent)).IsApplied);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Of_the_application_s_default_handlers_only_resilience_is_left_out(bool defaultsComeFirst)
    {
        var services = new ServiceCollection();
        if (!defaultsComeFirst)
            services.AddKvClient("http://node");
        services.ConfigureHttpClientDefaults(
            http => http.AddHttpMessageHandler(() => new Retrying(Body.Logged)).AddStandardResilienceHandler());
        if (defaultsComeFirst)
            services.AddKvClient("http://node");
        using var provider = services.BuildServiceProvider();

        Assert.Empty(ChainOf(KvClient.HttpClientName).OfType<ResilienceHandler>());
        Assert.Single(ChainOf(KvClient.HttpClientName).OfType<Retrying>());
        Assert.Single(ChainOf("another").OfType<ResilienceHandler>());

        IEnumerable<HttpMessageHandler> ChainOf(string name)
        {
            var handler = provider.GetRequiredService<IHttpMessageHandlerFactory>().CreateHandler(name);
            for (; handler is DelegatingHandler outer; handler = outer.InnerHandler)
                yield return handler;
        }
    }

    private static ServiceProvider Register(Body body, params string[] urls) => new ServiceCollection()
        .AddKvClient(urls).AddHttpMessageHandler(() => new Retrying(body)).Services.BuildServiceProvider();

    private sealed class Retrying(Body body) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var first = body == Body.ClonedForRetry ? request : await PrepareAsync(request);
            var response = await base.SendAsync(first, cancellationToken);
            return (int)response.StatusCode < 500
                ? response
                : await base.SendAsync(await PrepareAsync(request), cancellationToken);
        }

        private async Task<HttpRequestMessage> PrepareAsync(HttpRequestMessage request)
        {
            request.Headers.ExpectContinue = body == Body.SentAfterContinue;
            if (body is Body.Untouched or Body.SentAfterContinue || request.Content is null)
                return request;
            if (body == Body.Dropped)
                return new(request.Method, request.RequestUri);
            if (body == Body.Replaced)
                return new(request.Method, request.RequestUri) { Content = new StringContent("") };
            var copy = new StringContent(await request.Content.ReadAsStringAsync());
            return body == Body.Logged ? request : new(request.Method, request.RequestUri) { Content = copy };
        }
    }
}
