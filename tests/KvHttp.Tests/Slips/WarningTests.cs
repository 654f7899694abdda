using KvHttp.Requests;
using KvHttp.Tests.Batches;
using KvHttp.Tests.OpenApi;
using Microsoft.Extensions.Logging;

namespace KvHttp.Tests.Slips;

public sealed class WarningTests
{
    private const string Strict = "Prefer: handling=strict";
    private const string Lenient = "Prefer: handling=lenient";

    [Theory]
    [InlineData("PUT", "/v0/entity?id=k&ifNoneMatch=*", 201, "ifNoneMatch", "the header If-None-Match")]
    [InlineData("PUT", "/v0/entity?id=k&If-Match=1", 201, "If-Match", "the header If-Match")]
    [InlineData("PUT", "/v0/entity?id=k&cas=0", 201, "cas", "If-None-Match: *")]
    [InlineData("PUT", "/v0/entity?id=k&TTL=60000", 201, "TTL", "write it as ttl")]
    [InlineData("PUT", "/v0/entity?id=k&%45X=60", 201, "EX", "ttl=60s")]
    [InlineData("PUT", "/v0/entity?id=salt&pepper", 201, "pepper", "ttl / timeout / keepExpiry; write an & in")]
    [InlineData("PUT", "/v0/entity?id=k&a%0D%0Ab%27%C3%A9", 201, "a%0D%0Ab%27%C3%A9", "takes only id")]
    [InlineData("DELETE", "/v0/entity?id=k&ifMatch=1", 202, "ifMatch", "the header If-Match")]
    [InlineData("DELETE", "/v0/entity?id=k&recurse", 202, "recurse", "/v0/keys")]
    [InlineData("DELETE", "/v0/entity?id=k&ttl=5", 202, "ttl", "PUT or PATCH")]
    [InlineData("GET", "/v0/entity?id=k&ttl=5", 404, "ttl", "Kv-Expires-At")]
    [InlineData("GET", "/v0/replicas?id=k&replicas=2/3", 200, "replicas", "takes only id")]
    [InlineData("GET", "/v0/cluster?Brief=1", 200, "Brief", "write it as brief")]
    [InlineData("GET", "/health/ready?verbose", 200, "verbose", "takes only quorum")]
    [InlineData("GET", "/health/live?quorum=1", 200, "quorum", "takes no parameters")]
    [InlineData("GET", "/metrics?token=t", 200, "token", "Authorization: Bearer")]
    public async Task An_ignored_parameter_refuses_a_write_and_warns_of_a_read_unless_asked_otherwise(
        string method, string target, int status, string name, string advice)
    {
        await using var listener = await Listener.StartAsync();
        listener.Reporter.Answer = Provocation.Report;

        var strict = await listener.SendAsync(method, target, "", Strict);
        Assert.Empty(listener.Front.Requests);
        var usual = await listener.SendAsync(method, target, "");
        Assert.True(method == "GET" || listener.Front.Requests.IsEmpty, "the write was applied");
        var lenient = await listener.SendAsync(method, target, "", Lenient);

        Assert.Equal((400, method == "GET" ? status : 400, status), (strict.Status, usual.Status, lenient.Status));
        Assert.Null(usual["Preference-Applied"]);
        Assert.StartsWith($"the parameter '{name}' has no effect: ", lenient[Warnings.Header]);
        Assert.Contains(advice, lenient[Warnings.Header]);
        Assert.Equal(name, strict.Problem().GetProperty("parameter").GetString());
        Assert.Equal(lenient[Warnings.Header], strict.Problem().GetProperty("detail").GetString());
        Assert.Equal("handling=strict", strict["Preference-Applied"]);
    }

    [Theory]
    [InlineData("PUT", "/v0/entity?id=k&_=1712&&%74tl=1m&replicas=2/3&timeout=5s&keepExpiry=false&", 201)]
    [InlineData("GET", "/v0/entity?id=k&ack=1&from=1&timeout=5000", 404)]
    [InlineData("GET", "/health/ready?quorum=true", 200)]
    [InlineData("GET", "/health/ready?Quorum=1", 200)]
    [InlineData("GET", "/health/live?", 200)]
    public async Task A_strict_request_without_a_slip_is_served(string method, string target, int status)
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.SendAsync(method, target, "", Strict);

        Assert.Equal((status, null), (answer.Status, answer[Warnings.Header]));
    }

    [Fact]
    public async Task No_route_overlooks_a_parameter()
    {
        await using var listener = await Listener.StartAsync();

        foreach (var path in listener.Server.Paths)
        {
            var (method, required) = path is "/v0/batch" or "/v0/transaction" or "/v0/view"
                ? ("POST", "")
                : ("GET", "&id=k&start=k&seen=none");
            var body = method == "POST" ? """{"operations":[{"op":"get","key":"k"}]}""" : "";
            var answer = await listener.SendAsync(method, $"{path}?slip{required}", body, Strict, Batch.Json);

            Assert.Equal((path, 400), (path, answer.Status));
            Assert.Contains("'slip'", answer[Warnings.Header]);
        }
    }

    [Fact]
    public async Task Warnings_that_a_client_has_joined_can_be_split_at_commas()
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.SendAsync(
            "PUT", "/v0/entity?id=k&cas=0&a,b&acquire&ttl=60", "v", "X-TTL: 60", Lenient);

        var warnings = answer[Warnings.Header]!.Split('\n');
        Assert.Equal(5, warnings.Length);
        Assert.Equal(warnings, string.Join(", ", warnings).Split(',', StringSplitOptions.TrimEntries));
    }

    [Fact]
    public async Task Many_long_names_make_few_short_warnings()
    {
        await using var listener = await Listener.StartAsync();
        var names = Enumerable.Range(0, 30).Select(i => $"&{i / 2}{new string('<', 200)}");

        var answer = await listener.SendAsync("PUT", "/v0/entity?id=k" + string.Concat(names), "v");

        Assert.Equal(Warnings.MaxParameters, answer[Warnings.Header]!.Split('\n').Distinct().Count());
        Assert.InRange(answer[Warnings.Header]!.Length, 1, 2048);
    }

    [Fact]
    public async Task Every_slip_is_counted_and_one_a_minute_is_logged_without_secrets()
    {
        var clock = new FakeTimeProvider();
        await using var listener = await Listener.StartAsync(
            Listener.Settings with { TimeProvider = clock }, level: LogLevel.Information);

        await listener.SendAsync("PUT", "/v0/entity?id=secret&token=secret&cas=0", "v");
        await listener.SendAsync("PUT", "/v0/entity?id=k&nx", "v", Strict);
        clock.Advance(TimeSpan.FromMinutes(1));
        await listener.SendAsync("PUT", "/v0/entity?id=k&secret0123456789", "v");

        Assert.Collection(
            listener.Log.Lines.Where(line => line.Contains("has a likely mistake", StringComparison.Ordinal)),
            line => Assert.Contains("(1 so far): the parameter 'token'", line),
            line => Assert.Contains("(3 so far)", line));
        Assert.All(listener.Log.Lines, line => Assert.DoesNotContain("secret", line));
        var metrics = await listener.SendAsync("GET", "/metrics");
        Assert.Contains("kv_requests_warned_total{reason=\"parameter\"} 3\n", metrics.Text);
    }

    [Theory]
    [InlineData("add=+1", "add begins with +,")]
    [InlineData("ttl=1s&b", "'b' is unknown")]
    [InlineData("ttl=1s&b", "write an & in a key")]
    [InlineData("ttl=soon", "ttl must be a number with the unit")]
    [InlineData("ttl=1s&timeout=0s", "timeout must be at least 1 ms")]
    [InlineData("ttl=1s&timeout=1m", "timeout must be at most 30000 ms")]
    public async Task A_refusal_is_readable_without_a_JSON_parser(string query, string text)
    {
        await using var listener = await Listener.StartAsync();

        Assert.Contains(text, (await listener.SendAsync("PATCH", "/v0/entity?id=k&" + query)).Text);
    }
}
