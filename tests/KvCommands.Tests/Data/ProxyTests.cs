using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace KvCommands.Tests.Data;

/// <summary>The default proxy is the process's, so these tests let it take only their own URLs.</summary>
public sealed class ProxyTests : IDisposable
{
    private static readonly Uri Remote = new("http://proxied.invalid:8080");

    private readonly IWebProxy _before = HttpClient.DefaultProxy;

    /// <summary>Bound but not listening, so it refuses connections.</summary>
    private readonly Socket _closed = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ProxyTests() => _closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    private Uri DeadProxy => new($"http://user:sesame@{_closed.LocalEndPoint}");

    public void Dispose()
    {
        HttpClient.DefaultProxy = _before;
        _closed.Dispose();
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task A_node_on_loopback_is_reached_directly(string host)
    {
        await using var server = await ServeAsync(200, """{"entries":[]}""");
        var node = new UriBuilder(server.Urls.Single()) { Host = host }.Uri;
        var options = Through(DeadProxy, node);
        using var client = new KvClient(options);
        using var probe = RingProbe.For(options);

        Assert.Empty(await client.ListAsync("").ToListAsync());
        Assert.Single(await probe.AskAllAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failure_names_the_proxy_but_not_its_password(bool isRunning)
    {
        await using var server = await ServeAsync(502, "Bad Gateway");
        var proxy = isRunning ? new Uri(server.Urls.Single()) : DeadProxy;
        using var client = new KvClient(Through(proxy, Remote));

        var failure = await Assert.ThrowsAsync<KvUnavailableException>(() => client.GetAsync("k"));

        Assert.Contains($"through the proxy 127.0.0.1:{proxy.Port}. ", failure.Message);
        Assert.Contains("add proxied.invalid to no_proxy", failure.Message);
        Assert.DoesNotContain("sesame", failure.Message);
    }

    [Fact]
    public async Task A_refused_tunnel_does_not_show_the_password_either()
    {
        await using var server = await ServeAsync(502, "Bad Gateway");
        var proxy = new UriBuilder(server.Urls.Single()) { UserName = "user", Password = "sesame" }.Uri;
        using var client = new KvClient(Through(proxy, new("https://proxied.invalid:8443")));

        var failure = await Assert.ThrowsAsync<KvUnavailableException>(() => client.GetAsync("k"));

        Assert.Contains("tunnel", failure.Message);
        Assert.DoesNotContain("sesame", failure.Message);
    }

    [Fact]
    public async Task A_proxy_that_refuses_connections_does_not_pass_for_a_stopped_node()
    {
        using var probe = RingProbe.For(Through(DeadProxy, Remote));

        Assert.Contains("through the proxy", Assert.Single(await probe.FindSilentAsync([Remote])).Reason);
    }

    [Fact]
    public async Task The_callers_HttpClient_takes_no_API_key_for_loopback_to_a_proxy()
    {
        string? seen = null;
        await using var proxy = await ServeAsync(
            401, """{"type":"urn:akka-kv:problem:unauthorized"}""", request => seen += request.Headers.Authorization);
        var options = Through(new(proxy.Urls.Single()), new($"http://{_closed.LocalEndPoint}"));
        options.ApiKey = "sesame";
        using var http = new HttpClient();
        using var client = new KvClient(options, http);

        var refusal = await Assert.ThrowsAsync<KvRefusedException>(() => client.GetAsync("k"));

        Assert.Equal("", seen);
        Assert.Contains("Add 127.0.0.1 to no_proxy", refusal.Message);
    }

    [Theory]
    [InlineData(null, "Bearer sesame")]
    [InlineData(false, "Bearer sesame")]
    [InlineData(true, "")]
    public async Task A_registered_client_sends_its_API_key_to_loopback_unless_its_handler_uses_the_proxy(
        bool? usesProxy, string expected)
    {
        const string Problem = """{"type":"urn:akka-kv:problem:unauthorized"}""";
        string? seen = null;
        await using var node = await ServeAsync(401, Problem, request => seen += request.Headers.Authorization);
        await using var proxy = await ServeAsync(401, Problem, request => seen += request.Headers.Authorization);
        Through(new(proxy.Urls.Single()), new(node.Urls.Single()));
        var services = new ServiceCollection();
        var http = services.AddKvClient(options => options.WithNodes(node.Urls.Single()).ApiKey = "sesame");
        if (usesProxy is { } uses)
            http.ConfigurePrimaryHttpMessageHandler(() => new HttpClientHandler { UseProxy = uses });
        await using var provider = services.BuildServiceProvider();

        await Assert.ThrowsAsync<KvRefusedException>(() => provider.GetRequiredService<KvClient>().GetAsync("k"));

        Assert.Equal(expected, seen);
    }

    private static KvClientOptions Through(Uri proxy, Uri node)
    {
        HttpClient.DefaultProxy = new ProxyOfOneNode(proxy, node);
        var timeout = TimeSpan.FromSeconds(node.IsLoopback ? 60 : 1);
        return new KvClientOptions { Timeout = timeout }.WithNodes(node.AbsoluteUri);
    }

    private static async Task<WebApplication> ServeAsync(int status, string body, Action<HttpRequest>? observe = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var server = builder.Build();
        server.Run(context =>
        {
            observe?.Invoke(context.Request);
            context.Response.StatusCode = status;
            return context.Response.WriteAsync(body);
        });
        await server.StartAsync();
        return server;
    }

    private sealed class ProxyOfOneNode(Uri proxy, Uri node) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : proxy;

        public bool IsBypassed(Uri host) => host.Authority != node.Authority;
    }
}
