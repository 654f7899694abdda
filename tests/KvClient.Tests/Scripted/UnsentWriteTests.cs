using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A write's outcome is unknown only if it may have left the client.</summary>
public sealed class UnsentWriteTests
{
    private static readonly Dictionary<string, Func<KvClient, Task>> Writes = new()
    {
        ["put"] = kv => kv.PutAsync("k", "v"),
        ["delete"] = kv => kv.DeleteAsync("k"),
        ["increment"] = kv => kv.IncrementAsync("k"),
        ["batch"] = async kv => throw Assert.Single(await kv.BatchAsync([KvOperation.Put("k", "v")])).Error!,
    };

    private static readonly Dictionary<string, Rule> Rejections = new()
    {
        ["throws"] = (_, _) => throw new InvalidOperationException("The circuit is open"),
        ["cannot parse its token"] = (_, _) => throw new JsonException("The token is broken"),
        ["answers 503"] = (_, _) => Task.FromResult(new HttpResponseMessage(HttpStatusCode.ServiceUnavailable)),
        ["answers 200"] = (_, _) => Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK)),
        ["sends a copy"] = async (request, send) => await send(await CopyOf(request)),
        ["sends the original"] = (request, send) => send(request),
    };

    private readonly FakeTimeProvider _time = new();

    private delegate Task<HttpResponseMessage> Rule(
        HttpRequestMessage request, Func<HttpRequestMessage, Task<HttpResponseMessage>> send);

    public static IEnumerable<object[]> HandlerCases =>
        from write in Writes.Keys
        from rejection in Rejections.Keys
        from isRegistered in (bool[])[true, false]
        select new object[] { write, rejection, isRegistered };

    public static IEnumerable<object[]> ConnectionCases =>
        from write in Writes.Keys
        from fault in (string[])["no name", "connect hangs", "TLS hangs", "TLS fails", "CONNECT fails"]
        select new object[] { write, fault };

    [Theory]
    [MemberData(nameof(HandlerCases))]
    public async Task A_write_that_gets_past_no_handler_or_no_connect_is_not_applied(
        string write, string rejection, bool isRegistered)
    {
        using var sockets = new SocketsHttpHandler
        {
            ConnectCallback = (_, _) => throw new SocketException((int)SocketError.ConnectionRefused),
        };
        var handler = new Ruled(async (request, send) =>
        {
            try
            {
                return await Rejections[rejection](request, send);
            }
            finally
            {
                _time.Advance(Clients.Patience);
            }
        });
        await using var provider = Register(handler, sockets);
        if (!isRegistered)
            handler.InnerHandler = sockets;
        using var http = new HttpClient(handler, disposeHandler: false);
        using var kv = isRegistered ? provider.GetRequiredService<KvClient>() : new(OptionsFor("http://node"), http);

        await Assert.ThrowsAsync<KvUnavailableException>(() => Writes[write](kv).WaitAsync(Clients.Patience));
    }

    [Theory]
    [MemberData(nameof(ConnectionCases))]
    public async Task A_write_that_gets_no_connection_is_not_applied(string write, string fault)
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        using var proxy = new ScriptedNode(Reply.Of(502));
        server.Start();
        using var sockets = new SocketsHttpHandler { UseProxy = fault == "CONNECT fails" };
        sockets.Proxy = new WebProxy(proxy.Url);
        if (fault == "no name")
            sockets.ConnectCallback = (_, _) => throw new SocketException((int)SocketError.HostNotFound);
        if (fault == "connect hangs")
            sockets.ConnectCallback = (_, token) => new(new TaskCompletionSource<Stream>().Task.WaitAsync(token));
        var handler = new Ruled(async (request, send) =>
        {
            var sending = send(request);
            using var accepted = fault is "TLS hangs" or "TLS fails" ? await server.AcceptTcpClientAsync() : null;
            if (fault == "TLS fails")
                accepted?.Dispose();
            if (fault is not ("connect hangs" or "TLS hangs"))
                await Task.WhenAny(sending);
            _time.Advance(Clients.Patience);
            return await sending;
        });
        handler.InnerHandler = sockets;
        using var http = new HttpClient(handler);
        using var kv = new KvClient(OptionsFor($"https://{server.LocalEndpoint}"), http);

        await Assert.ThrowsAsync<KvUnavailableException>(() => Writes[write](kv).WaitAsync(Clients.Patience));
    }

    [Fact]
    public async Task A_write_that_waits_for_a_pooled_connection_until_its_deadline_is_not_applied()
    {
        using var node = new ScriptedNode(Reply.Silence);
        using var http = new HttpClient(new SocketsHttpHandler { MaxConnectionsPerServer = 1 });
        _ = http.GetAsync(node.Url);
        await Eventually.Holds(() => node.Requests.Count == 1, "the only connection is taken");
        using var kv = new KvClient(OptionsFor(node.Url), http);

        var deleting = kv.DeleteAsync("k");
        _time.Advance(Clients.Patience);

        await Assert.ThrowsAsync<KvUnavailableException>(() => deleting.WaitAsync(Clients.Patience));
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_write_that_a_handler_has_answered_itself_is_sent_again()
    {
        using var node = new ScriptedNode(Reply.Of(200, "1"));
        var attempts = 0;
        var handler = new Ruled((request, send) =>
            request.Method == HttpMethod.Patch && ++attempts == 1
                ? Rejections["answers 503"](request, send)
                : send(request));
        handler.InnerHandler = new SocketsHttpHandler();
        using var http = new HttpClient(handler);
        using var kv = new KvClient(Clients.OptionsFor(node), http);

        Assert.Equal(1, await kv.IncrementAsync("k"));
        Assert.Single(node.Requests);
    }

    [Theory]
    [InlineData("put")]
    [InlineData("increment")]
    [InlineData("batch")]
    public async Task A_write_that_another_kind_of_sender_may_have_sent_is_unknown(string write)
    {
        var sent = 0;
        using var sender = new ForeignSender(() => sent++);
        await using var provider = Register(new Ruled((request, send) => send(request)), sender);
        var kv = provider.GetRequiredService<KvClient>();

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Writes[write](kv).WaitAsync(Clients.Patience));

        Assert.Equal(1, sent);
    }

    [Fact]
    public async Task A_write_of_which_a_handler_has_kept_a_copy_is_unknown()
    {
        using var sockets = new SocketsHttpHandler();
        var handler = new Ruled(async (request, _) =>
        {
            using var copy = await CopyOf(request);
            throw new IOException("The copy may have left by another way");
        });
        await using var provider = Register(handler, sockets);
        var kv = provider.GetRequiredService<KvClient>();

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.PutAsync("k", "v").WaitAsync(Clients.Patience));
    }

    [Fact]
    public async Task Disposing_of_the_client_leaves_only_a_write_that_was_sent_unknown()
    {
        using var node = new ScriptedNode(Reply.Silence);
        var options = Clients.OptionsFor(node);
        options.MaxRequestsPerNode = 1;
        var kv = new KvClient(options);
        Task sent = kv.TryPutAsync("k", "sent", KvCondition.Version(new(7))), queued = kv.PutAsync("k", "queued");
        await Eventually.Holds(() => node.Requests.Count == 1, "the first request");

        kv.Dispose();

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => sent);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => queued);
        Assert.Single(node.Requests);
    }

    private static async Task<HttpRequestMessage> CopyOf(HttpRequestMessage request) =>
        new(request.Method, request.RequestUri)
        {
            Content = new ByteArrayContent(await request.Content!.ReadAsByteArrayAsync()),
        };

    private KvClientOptions OptionsFor(string url)
    {
        var options = Clients.OptionsFor([url]);
        options.TimeProvider = _time;
        return options;
    }

    private ServiceProvider Register(DelegatingHandler handler, HttpMessageHandler sender) => new ServiceCollection()
        .AddKvClient(options =>
        {
            options.WithNodes("http://node");
            options.Timeout = Clients.Patience;
            options.AttemptTimeout = Clients.Patience / 2;
            options.TimeProvider = _time;
        })
        .AddHttpMessageHandler(() => handler).ConfigurePrimaryHttpMessageHandler(() => sender)
        .Services.BuildServiceProvider();

    private sealed class Ruled(Rule rule) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token) =>
            rule(request, message => base.SendAsync(message, token));
    }

    /// <summary>Reads a body into memory and skips an empty one, as a platform's own HTTP stack may.</summary>
    private sealed class ForeignSender(Action onSent) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken token)
        {
            if (request.Content is { Headers.ContentLength: > 0 } content)
                await content.ReadAsByteArrayAsync(token);
            onSent();
            throw new HttpRequestException("The connection was reset");
        }
    }
}
