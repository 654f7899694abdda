using KvHttp.Requests;
using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Slips;

/// <summary>The paths, units and headers that users of other stores try first.</summary>
public sealed class FirstGuessTests : IAsyncLifetime
{
    private const string Strict = "Prefer: handling=strict";

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData("/v1/kv/status", "/v0/entity?id=KEY")]
    [InlineData("/v0/entity/a/b/c", "/v0/entity?id=KEY")]
    [InlineData("/v3/kv/txn", "/v0/transaction")]
    [InlineData("/INCR/n", "add=1")]
    [InlineData("/v1/agent/members", "/v0/cluster")]
    [InlineData("/health", "/health/ready")]
    [InlineData("/other", "API: /openapi/v1.json")]
    [InlineData("/v0/keys?values=1&text=1", "encoding=text")]
    [InlineData("/v0/entity?id=k&ifVersion=3", "If-Match")]
    public async Task A_refusal_names_the_right_way(string target, string advice)
    {
        var answer = await _listener.SendAsync("GET", target, null, Strict);

        Assert.Equal(400, answer.Status);
        Assert.Contains(advice, answer.Problem().GetProperty("detail").GetString());
    }

    [Theory]
    [InlineData("DELETE", "", "ETag: \"0000000000000001\"")]
    [InlineData("PATCH", "&add=1", "X-TTL: 60")]
    public async Task An_ignored_header_stops_the_other_writes_too(string method, string query, string header)
    {
        var refusal = await _listener.SendAsync(method, "/v0/entity?id=k" + query, null, header);

        Assert.Equal(400, refusal.Status);
        Assert.Empty(_listener.Front.Requests);
    }

    [Theory]
    [InlineData("&ttl=60", "Accept: */*", "milliseconds", "parameter")]
    [InlineData("&ttl=999&nx", "Accept: */*", "milliseconds", "parameter")]
    [InlineData("", "x-ttl: 60", "ttl=60s", "header")]
    [InlineData("", "ETag: \"0000000000000001\"", "If-Match", "header")]
    [InlineData("", "Content-Type: multipart/form-data; boundary=b", "--data-binary", "header")]
    public async Task A_doubtful_put_warns_or_is_refused_and_counts_once(
        string query, string header, string advice, string reason)
    {
        var refusal = await _listener.SendAsync("PUT", "/v0/entity?id=k" + query, "v", header, Strict);
        Assert.Empty(_listener.Front.Requests);
        var usual = await _listener.SendAsync("PUT", "/v0/entity?id=k" + query, "v", header);
        var answer = await _listener.SendAsync(
            "PUT", "/v0/entity?id=k" + query, "v", header, "Prefer: handling=lenient");

        Assert.Equal((400, 400, 201), (refusal.Status, usual.Status, answer.Status));
        Assert.Contains(advice, answer[Warnings.Header]);
        var metrics = await _listener.SendAsync("GET", "/metrics");
        Assert.Contains($"kv_requests_warned_total{{reason=\"{reason}\"}} 3\n", metrics.Text);
    }

    [Theory]
    [InlineData("60", "60", 60)]
    [InlineData("3600", "3.6e3", 3600)]
    [InlineData("%33%30", "30.0", 30)]
    public async Task A_bare_ttl_is_refused_on_every_route_and_counts_milliseconds_if_handling_is_lenient(
        string inQuery, string inJson, long milliseconds)
    {
        var refusals = await WriteOnEveryRoute(inQuery, inJson);
        Assert.Empty(_listener.Front.Requests);
        var answers = await WriteOnEveryRoute(inQuery, inJson, "Prefer: handling=lenient");

        Assert.All(refusals, refusal => Assert.Equal(400, refusal.Status));
        Assert.All(refusals, refusal => Assert.Matches(
            "you must upgrade that program: clients are upgraded before the nodes.*your own HTTP requests.*Prefer",
            refusal.Text));
        Assert.All(answers, answer => Assert.InRange(answer.Status, 200, 204));
        Assert.All(answers, answer => Assert.Contains("as in 60s", answer[Warnings.Header]));
        Assert.Equal(milliseconds, _listener.Front.Requests.OfType<ExpireEntity>().Single().TimeToLive);
    }

    [Theory]
    [InlineData("60ms", "'60ms'")]
    [InlineData("60%73", "'60s'")]
    [InlineData("0", "0")]
    public async Task A_ttl_with_a_unit_or_of_zero_is_no_slip(string inQuery, string inJson) =>
        Assert.All(await WriteOnEveryRoute(inQuery, inJson, Strict), answer => Assert.InRange(answer.Status, 200, 204));

    private async Task<RawResponse[]> WriteOnEveryRoute(string inQuery, string inJson, string header = "Accept: */*")
    {
        var body = Batch.Of($"{{'op':'put','key':'k','text':'v','ttl':{inJson}}}");
        var headers = $"{Batch.Json}\r\n{header}";
        return
        [
            await _listener.SendAsync("PUT", $"/v0/entity?id=k&ttl={inQuery}", "v", header),
            await _listener.SendAsync("PATCH", $"/v0/entity?id=k&ttl={inQuery}", "", header),
            await _listener.SendAsync("PATCH", $"/v0/entity?id=n&add=1&ttl={inQuery}", "", header),
            await _listener.PostAsync(body, headers: headers),
            await _listener.PostAsync(body, headers: headers, path: "/v0/transaction"),
        ];
    }
}
