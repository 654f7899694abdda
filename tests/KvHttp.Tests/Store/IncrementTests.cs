using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Store;

public sealed class IncrementTests : IAsyncLifetime
{
    private const string Target = "/v0/entity?id=k&add=1";

    private static readonly string AddOne = Batch.Of("{'op':'add','key':'k','by':1}");

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData("0", "0", 0)]
    [InlineData("-3", "-3.0", -3)]
    [InlineData("%2B1000", "1e3", 1000)]
    [InlineData("9007199254740993", "'9007199254740993'", 9007199254740993)]
    [InlineData("9223372036854775807", "9223372036854775807", long.MaxValue)]
    [InlineData("-9223372036854775808", "-9223372036854775808", long.MinValue)]
    public async Task The_amount_and_the_sum_keep_all_their_bits(string query, string json, long amount)
    {
        var single = await _listener.SendAsync("PATCH", $"/v0/entity?id=k&add={query}&ttl=5ms&replicas=2/3");
        var batch = await _listener.PostAsync(Batch.Of($"{{'op':'add','key':'k','by':{json},'ttl':'5ms'}}"));

        Assert.Equal((200, $"{amount}"), (single.Status, single.Text));
        var value = Convert.FromBase64String((string)batch.Results()[0]["value"]!);
        Assert.Equal($"{amount}", Encoding.ASCII.GetString(value));
        Assert.All(
            _listener.Front.Requests.Cast<AddEntity>(),
            add => Assert.Equal((amount, 5L, new Quorum(0, 0)), (add.By, add.TimeToLive, add.Given)));
    }

    [Fact]
    public async Task A_sum_that_was_never_stored_has_an_expiry_but_no_tag()
    {
        _listener.Front.Answer = _ => new Added(7, null, 2, 3) { ExpiresAt = 77 };

        var single = await _listener.SendAsync("PATCH", Target, "");
        var result = (await _listener.PostAsync(AddOne)).Results()[0];

        Assert.Equal(("7", "77", null), (single.Text, single["Kv-Expires-At"], single["ETag"]));
        Assert.Equal("""{"key":"k","status":200,"expiresAt":77,"value":"Nw=="}""", result.ToJsonString());
    }

    [Fact]
    public async Task Bounds_reach_the_store_and_a_refusal_names_the_counter()
    {
        _listener.Front.Answer = _ => new NotAdded(AddRefusal.OutOfBounds, 2, 3) { Value = long.MaxValue };

        var single = await _listener.SendAsync("PATCH", "/v0/entity?id=k&by=2&min=-1&max=9");
        var batch = await _listener.PostAsync(Batch.Of("{'op':'add','key':'k','by':2,'min':-1,'max':'9'}"));

        Assert.Equal(("409 not-applied", "409 not-applied"), (OutcomeOf(single), batch.Outcomes()));
        Assert.Equal($"{long.MaxValue}", single.Problem().GetProperty("counter").GetString());
        Assert.EndsWith("above the maximum of 9", single.Problem().GetProperty("detail").GetString());
        Assert.Equal(2, _listener.Front.Requests.Count(
            request => request is AddEntity { By: 2, Bounds: { Min: -1, Max: 9 } }));
    }

    [Fact]
    public async Task Every_failure_says_whether_the_increment_may_apply()
    {
        (ClientReply Reply, string Outcome)[] cases =
        [
            (new NotAdded(AddRefusal.NotANumber, 2, 3), "409 not-applied"),
            (new NotAdded(AddRefusal.Overflow, 2, 3), "409 not-applied"),
            (new Unavailable("it stops", TimeSpan.FromSeconds(1)), "503 not-applied"),
            (new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: false, "down"), "504 not-applied"),
            (new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "down"), "504 unknown"),
        ];

        foreach (var (reply, outcome) in cases)
        {
            _listener.Front.Answer = _ => reply;
            Assert.Equal(outcome, OutcomeOf(await _listener.SendAsync("PATCH", Target)));
            Assert.Equal(outcome, (await _listener.PostAsync(AddOne)).Outcomes());
        }

        Assert.Equal("421 not-applied", OutcomeOf(await _listener.SendAsync("PATCH", Target, null, "Kv-Ring: 1")));
    }

    [Theory]
    [InlineData("PATCH", "", "add is missing")]
    [InlineData("PATCH", "add=", "whole number")]
    [InlineData("PATCH", "add=1.5", "whole number")]
    [InlineData("PATCH", "add=1%00", "whole number")]
    [InlineData("PATCH", "add=9223372036854775808", "whole number")]
    [InlineData("PATCH", "add=-9223372036854775809", "whole number")]
    [InlineData("PATCH", "add=+1", "means a space")]
    [InlineData("PATCH", "add=1&add=1", "twice")]
    [InlineData("PATCH", "add=1&ack=1", "an increment uses the default quorum")]
    [InlineData("PATCH", "add=1&from=2", "an increment uses the default quorum")]
    [InlineData("PATCH", "add=1&keepExpiry=1", "'keepExpiry' has no effect")]
    [InlineData("PATCH", "add=1", "no condition", "If-Match: *")]
    [InlineData("PATCH", "add=1", "no condition", "If-Unmodified-Since: Thu, 01 Jan 1970 00:00:00 GMT")]
    [InlineData("PATCH", "add=1", "no body", "Content-Length: 1")]
    [InlineData("PATCH", "add=1", "no body", "Transfer-Encoding: chunked")]
    [InlineData("PATCH", "add=-1&min=0", "send by=-1 in place of add=-1")]
    [InlineData("PATCH", "add=1&by=1&max=5", "both given")]
    [InlineData("PATCH", "by=1", "needs min or max")]
    [InlineData("PATCH", "max=5&ttl=9ms", "by is missing")]
    [InlineData("PATCH", "by=1&max=", "max must be a whole number")]
    [InlineData("PATCH", "by=1&min=2&max=1", "at most max")]
    [InlineData("PUT", "by=1&max=5", "send a PATCH", "Content-Length: 0")]
    [InlineData("PUT", "add=1", "send a PATCH", "Content-Length: 0")]
    [InlineData("GET", "add=1", "send a PATCH")]
    [InlineData("DELETE", "add=1", "send a PATCH")]
    public async Task A_wrong_request_is_refused_with_its_reason(
        string method, string query, string reason, params string[] headers) =>
        AssertRefused(await _listener.SendAsync(method, $"/v0/entity?id=k&{query}", null, headers), reason);

    [Theory]
    [InlineData("?ack=3", "an increment uses the default quorum")]
    [InlineData("?add=1", "the field by")]
    [InlineData("?min=0", "min does not apply to a batch")]
    public async Task A_wrong_batch_is_refused_with_its_reason(string query, string reason) =>
        AssertRefused(await _listener.PostAsync(AddOne, query), reason);

    private static string OutcomeOf(RawResponse answer) => $"{answer.Status} {answer.Problem().GetProperty("outcome")}";

    private void AssertRefused(RawResponse answer, string reason)
    {
        Assert.Equal(400, answer.Status);
        Assert.Contains(reason, answer.Problem().GetProperty("detail").GetString());
        Assert.Empty(_listener.Front.Requests);
    }
}
