using System.Net;

namespace Akka.Kv.Client.Tests.Scripted;

public sealed class PlainApiKeyTests
{
    [Theory]
    [InlineData("http://kv.invalid", false, false)]
    [InlineData("http://192.0.2.1:8080", false, false)]
    [InlineData("http://localhost.invalid", false, false)]
    [InlineData("https+http://kv.invalid", false, false)]
    [InlineData("http://kv.invalid", true, true)]
    [InlineData("https://kv.invalid", false, true)]
    [InlineData("http://localhost:8080", false, true)]
    [InlineData("http://127.0.0.2", false, true)]
    [InlineData("http://[::1]", false, true)]
    public async Task The_API_key_goes_only_over_HTTPS_or_to_loopback_unless_allowed(
        string url, bool allowsPlain, bool isSent)
    {
        using var node = new Unauthorizing();
        using var http = new HttpClient(node);
        var options = new KvClientOptions().WithConnectionString($"{url};ApiKey=sesame;AllowPlainApiKey={allowsPlain}");
        using var kv = new KvClient(options, http);

        var refusal = await Assert.ThrowsAsync<KvRefusedException>(() => kv.GetAsync("k"));

        Assert.Equal(isSent ? "Bearer sesame" : null, node.Authorization);
        Assert.Equal(!isSent, refusal.Message.Contains("The API key was withheld"));
    }

    [Fact]
    public async Task A_lease_that_outlives_its_client_withholds_the_API_key_from_a_proxy_too()
    {
        using var node = new ScriptedNode(request =>
            request.Line.StartsWith("GET", StringComparison.Ordinal) ? Reply.NotFound : Reply.Created(1));
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var options = Clients.OptionsFor(node);
        options.ApiKey = "sesame";
        var before = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new ProxyOfOneNode(new(node.Url));
        try
        {
            IKvLease lease;
            using (var kv = new KvClient(options, http))
                lease = await kv.AcquireLeaseAsync("lock");
            var acquiring = node.Requests.Count;

            await lease.DisposeAsync();

            Assert.True(node.Requests.Count > acquiring, "the lease was not released");
            Assert.DoesNotContain(node.Requests, request => request.Headers.ContainsKey("Authorization"));
        }
        finally
        {
            HttpClient.DefaultProxy = before;
        }
    }

    /// <summary>The default proxy is the process's, so it must leave the nodes of other tests alone.</summary>
    private sealed class ProxyOfOneNode(Uri node) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : new("http://proxy.invalid");

        public bool IsBypassed(Uri host) => host.Authority != node.Authority;
    }

    private sealed class Unauthorizing : HttpMessageHandler
    {
        public string? Authorization { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
        {
            Authorization = request.Headers.Authorization?.ToString();
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.Unauthorized)
            {
                Content = new StringContent("""{"type":"urn:akka-kv:problem:unauthorized","detail":"no key"}"""),
            });
        }
    }
}
