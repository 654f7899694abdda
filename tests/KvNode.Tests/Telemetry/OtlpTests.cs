using System.Net;
using KvNode.Telemetry;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging.Testing;

namespace KvNode.Tests.Telemetry;

public sealed class OtlpTests
{
    [Theory]
    [InlineData("me:p%40ss@", null, null, "Basic bWU6cEBzcw==")]
    [InlineData("token@", null, null, "Basic dG9rZW46")]
    [InlineData("me:pass@", "a=b, authorization=Bearer%20x%2Cy==\n", "", "Bearer x,y==")]
    [InlineData("", "Authorization=all", "Authorization=own", "own")]
    public void The_most_specific_credentials_are_used(string user, string? all, string? own, string expected)
    {
        var target = TargetOf($"http://{user}localhost:1/otlp/?q=1", all, own);

        Assert.Equal(expected, target.Headers["Authorization"]);
        Assert.Equal("http://localhost:1/otlp/v1/traces?q=1", target.Url.AbsoluteUri);
    }

    [Theory]
    [InlineData("hush")]
    [InlineData("Authorization: Basic hush==")]
    [InlineData("key=hush%0Ahush")]
    public void A_malformed_variable_is_named_but_not_quoted(string text)
    {
        var refusal = Assert.Throws<SettingsException>(() => TargetOf("http://localhost", text));

        Assert.StartsWith("OTEL_EXPORTER_OTLP_HEADERS", refusal.Message);
        Assert.DoesNotContain("hush", refusal.Message);
    }

    [Fact]
    public async Task A_refusal_is_logged_once_until_an_export_succeeds()
    {
        var statuses = new Queue<int>([200, 401, 401, 401, 200, 200, 401]);
        var log = new FakeLogger();
        var target = TargetOf("http://me:hush@localhost?key=hush", "key=hush");
        using var client = new HttpClient(new OtlpHandler(target, new HttpClient(new Collector(statuses)), log));

        while (statuses.Count > 0)
            (await client.PostAsync(target.Url, content: null)).Dispose();

        Assert.Equal([2811, 2812, 2811], log.Ids());
        Assert.Contains("401", log.Collector.GetSnapshot()[0].Message);
        Assert.DoesNotContain("hush", log.Text());
    }

    private static OtlpTarget TargetOf(string url, string? all, string? own = null) =>
        OtlpTarget.Of(new Uri(url), "traces", name => name switch
        {
            "OTEL_EXPORTER_OTLP_HEADERS" => all,
            "OTEL_EXPORTER_OTLP_TRACES_HEADERS" => own,
            _ => null,
        });

    private sealed class Collector(Queue<int> statuses) : DelegatingHandler
    {
        protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Assert.Equal(["hush"], request.Headers.GetValues("key"));
            Assert.Equal("Basic", request.Headers.Authorization?.Scheme);
            return new((HttpStatusCode)statuses.Dequeue()) { ReasonPhrase = "hush" };
        }
    }
}
