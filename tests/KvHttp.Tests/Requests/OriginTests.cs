using System.Net;
using KvHttp.Requests;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Tests.Requests;

/// <summary>Which writes from browsers a node on 127.0.0.1:8080 takes.</summary>
public sealed class OriginTests
{
    private const string Rebound = "rebound.test:8080";
    private const string Page = "http://" + Rebound;

    private static readonly HttpSettings Settings =
        Listener.Settings with { OwnNames = ["Laptop"], AllowedOrigins = ["http://kv.test:8080"] };

    [Theory]
    [InlineData(Rebound, Page)]
    [InlineData(Rebound, "null")]
    [InlineData(Rebound, "https://preflighted.test")]
    [InlineData(Rebound, Page, "X-Forwarded-For")]
    [InlineData(Rebound, Page, "Forwarded")]
    [InlineData("localhost.rebound.test:8080", "null")]
    [InlineData("127.0.0.1.rebound.test:8080", "null")]
    [InlineData("notlocalhost:8080", "null")]
    [InlineData("xn--0.test:8080", "null")]
    public void A_page_may_not_write_under_an_unknown_name(string host, string origin, string? header = null) =>
        Assert.True(IsRefused(Write(host, origin, header)));

    [Theory]
    [InlineData(Rebound, null)]
    [InlineData("localhost:8080", "http://localhost:8080")]
    [InlineData("kv.localhost:8080", "http://kv.localhost:8080")]
    [InlineData("[::1]:8080", "http://[::1]:8080")]
    [InlineData("laptop:8080", "http://laptop:8080")]
    [InlineData("kv.test:8080", "http://kv.test:8080")]
    [InlineData("127.0.0.1:8080", "http://shop.test")]
    [InlineData("upstream", "http://shop.test")]
    [InlineData("shop.test:3000", "http://shop.test:3000")]
    [InlineData("shop.test:8080", "http://shop.test:8080", "Via")]
    [InlineData("shop.test:8080", "https://shop.test:8080", "Sec-Fetch-Site")]
    public void Programs_known_names_and_proxies_may_write(string host, string? origin, string? header = null) =>
        Assert.False(IsRefused(Write(host, origin, header)));

    [Theory]
    [InlineData("::1", 8080, Rebound, true)]
    [InlineData("::ffff:127.0.0.2", 8080, Rebound, true)]
    [InlineData("127.0.0.1", 80, "rebound.test", true)]
    [InlineData("127.0.0.1", 9090, Rebound, false)]
    [InlineData("192.0.2.1", 8080, Rebound, false)]
    public void Other_addresses_and_ports_are_checked_on_request(string address, int port, string host, bool byDefault)
    {
        var write = Write(host, $"http://{host}");
        write.HttpContext.Connection.LocalIpAddress = IPAddress.Parse(address);
        write.HttpContext.Connection.LocalPort = port;

        Assert.Equal(byDefault, IsRefused(write));
        Assert.True(IsRefused(write, Settings with { CheckOriginEverywhere = true }));
    }

    [Theory]
    [InlineData("GET", "http", "HTTP/1.1")]
    [InlineData("PUT", "https", "HTTP/1.1")]
    [InlineData("PUT", "http", "HTTP/1.0")]
    public void Reads_HTTPS_and_HTTP_1_0_pass_under_any_name(string method, string scheme, string protocol)
    {
        var request = Write(Rebound, Page);
        request.Method = method;
        request.Scheme = scheme;
        request.Protocol = protocol;

        Assert.False(IsRefused(request));
    }

    private static bool IsRefused(HttpRequest request, HttpSettings? settings = null) =>
        new OriginGuard(settings ?? Settings).Check(request) is not null;

    private static HttpRequest Write(string host, string? origin, string? header = null)
    {
        var context = new DefaultHttpContext
        {
            Connection = { LocalIpAddress = IPAddress.Loopback, LocalPort = 8080 },
            Request = { Method = "PUT", Protocol = "HTTP/1.1", Headers = { Host = host, Origin = origin } },
        };
        if (header is not null)
            context.Request.Headers[header] = "present";
        return context.Request;
    }
}
