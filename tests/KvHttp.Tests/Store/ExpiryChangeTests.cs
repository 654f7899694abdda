using KvHttp.Tests.Batches;
using KvHttp.Traffic;

namespace KvHttp.Tests.Store;

public sealed class ExpiryChangeTests : IAsyncLifetime
{
    private const string Target = "/v0/entity?id=k&ttl=5ms";

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData(5, 5L)]
    [InlineData(0, null)]
    public async Task A_time_to_live_alone_changes_or_removes_the_expiry(int ttl, long? expected)
    {
        await _listener.SendAsync("PUT", "/v0/entity?id=k", "v");

        var single = await _listener.SendAsync("PATCH", $"/v0/entity?id=k&ttl={ttl}ms");
        var batch = await _listener.PostAsync(Batch.Of($"{{'op':'expire','key':'k','ttl':'{ttl}ms'}}"));

        Assert.Equal((204, 204), (single.Status, (int)batch.Results()[0]["status"]!));
        Assert.NotNull(single["ETag"]);
        Assert.Equal(expected is null, single["Kv-Expires-At"] is null);
        Assert.Equal(
            [expected, expected], _listener.Front.Requests.OfType<ExpireEntity>().Select(change => change.TimeToLive));
    }

    [Fact]
    public async Task A_key_without_a_value_gets_404_whatever_the_condition_and_another_value_412()
    {
        var other = "If-Match: \"0000000000000001\"";
        Assert.Equal(404, (await _listener.SendAsync("PATCH", Target)).Status);
        Assert.Equal(404, (await _listener.SendAsync("PATCH", Target, null, other)).Status);

        var tag = (await _listener.SendAsync("PUT", "/v0/entity?id=k", "v"))["ETag"];
        var refused = await _listener.SendAsync("PATCH", Target, null, other);
        var batch = await _listener.PostAsync(
            Batch.Of("{'op':'expire','key':'k','ttl':'5ms','ifMatch':'0000000000000001'}"));

        Assert.Equal((412, tag), (refused.Status, refused["ETag"]));
        Assert.Equal(412, (int)batch.Results()[0]["status"]!);
        Assert.Equal(204, (await _listener.SendAsync("PATCH", Target, null, $"If-Match: {tag}")).Status);
    }

    [Fact]
    public async Task The_parameters_of_every_write_are_known_also_if_escaped() =>
        Assert.Equal(404, (await _listener.SendAsync("PATCH", Target + "&replicas=2/3&%74imeout=900")).Status);

    [Theory]
    [InlineData("", "no If-None-Match", "If-None-Match: *")]
    [InlineData("", "no body", "Content-Length: 1")]
    [InlineData("&ack=1", "an expiry change uses the default quorum")]
    [InlineData("&keepExpiry=1", "'keepExpiry' has no effect")]
    [InlineData("&incr=1", "the parameter 'incr' is unknown")]
    [InlineData("&%41dd=1", "the parameter 'Add' is unknown")]
    public async Task A_wrong_request_is_refused_with_its_reason(string query, string reason, params string[] headers)
    {
        var answer = await _listener.SendAsync("PATCH", Target + query, null, headers);

        Assert.Equal(400, answer.Status);
        Assert.Contains(reason, answer.Problem().GetProperty("detail").GetString());
        Assert.Empty(_listener.Front.Requests);
    }

    [Theory]
    [InlineData("?id=k&ttl=0", "Expire")]
    [InlineData("?id=k&ttl=5ms&add=1", "Add")]
    [InlineData("?id=k&ttl=5ms&by=1&max=2", "Add")]
    public void It_is_counted_as_an_operation_of_its_own(string query, string operation) =>
        Assert.Equal(operation, $"{Operations.Of("/v0/entity", "PATCH", query)}");
}
