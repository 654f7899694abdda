using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Slips;

/// <summary>The slips of batches, transactions, listings, ranges, views and watches.</summary>
public sealed class ManyKeysSlipTests : IAsyncLifetime
{
    private const string Strict = Batch.Json + "\r\nPrefer: handling=strict";
    private const string Lenient = Batch.Json + "\r\nPrefer: handling=lenient";

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData("/v0/batch", "'op':'put','value':'not found'", "value", 200)]
    [InlineData("/v0/batch", "'op':'put','value':'not\\u0020found'", "value", 200)]
    [InlineData("/v0/transaction", "'op':'put','value':'not\\tfound'", "value", 200)]
    [InlineData("/v0/transaction", "'op':'delete','ifValue':'not found'", "ifValue", 412)]
    public async Task Base64_with_spaces_runs_nothing_and_warns_a_lenient_request_once(
        string path, string members, string member, int status)
    {
        var body = Batch.Of("{'op':'delete','key':'a'}", $"{{'key':'b',{members}}}", $"{{'key':'c',{members}}}");

        var refusal = await _listener.PostAsync(body, path: path);
        Assert.Equal((400, member), (refusal.Status, refusal.Problem().GetProperty("member").GetString()));
        Assert.Empty(_listener.Front.Requests);

        var answer = await _listener.PostAsync(body, headers: Lenient, path: path);
        Assert.Equal(status, answer.Status);
        Assert.StartsWith($"operations[1].{member}: this field is decoded as Base64", answer["Kv-Warning"]);
        Assert.DoesNotContain("operations[2]", answer["Kv-Warning"]);
    }

    [Theory]
    [InlineData("?atomic=1", "{'op':'get','key':'a'}", 200)]
    [InlineData("?atomic=1", "{'op':'get','key':'a'},{'op':'delete','key':'b'}", 400)]
    [InlineData("", "{'op':'put','key':'a','text':'','ttl':5}", 400)]
    [InlineData("", "{'op':'put','key':'a','text':'','ttl':'5s'},{'op':'put','key':'b','value':'not found'}", 400)]
    public async Task By_default_only_a_batch_that_writes_is_refused(string query, string operations, int status)
    {
        var answer = await _listener.PostAsync(Batch.Of(operations), query);

        Assert.Equal(status, answer.Status);
        Assert.NotNull(answer["Kv-Warning"]);
    }

    [Theory]
    [InlineData("'value':'aGk/\\r\\naGk=\\n'")]
    [InlineData("'text':'not found','value' : null")]
    public async Task Base64_in_lines_and_text_with_spaces_are_no_slips(string members)
    {
        var body = Batch.Of($"{{'op':'put','key':'a b',{members}}}");

        var answer = await _listener.PostAsync(body, "?encoding=text&replicas=2/3&timeout=30s", Strict);

        Assert.Equal("201", answer.Outcomes());
        Assert.Null(answer["Kv-Warning"]);
    }

    [Theory]
    [InlineData("POST", "/v0/batch?atomic=1", "atomic", "/v0/transaction", 200)]
    [InlineData("POST", "/v0/batch?encoding=utf-8", "encoding", "encoding=text", 200)]
    [InlineData("POST", "/v0/transaction?id=k", "id", "field key", 200)]
    [InlineData("POST", "/v0/view?Prefix=a", "Prefix", "prefix", 201)]
    [InlineData("GET", "/v0/keys?separator=/", "separator", "delimiter", 200)]
    [InlineData("GET", "/v0/keys?encoding=text", "encoding", "values=1", 200)]
    [InlineData("GET", "/v0/keys?values=true&encoding=utf-8", "encoding", "encoding=text", 200)]
    [InlineData("GET", "/v0/entities?start=a&prefix=a", "prefix", "/v0/keys", 200)]
    [InlineData("GET", "/v0/entities?start=a&encoding=text", "encoding", "application/x-ndjson", 200)]
    [InlineData("GET", "/v0/watch?prefix=a&index=7", "index", "resume", 200)]
    [InlineData("GET", "/v0/watch?id=a&seen=0000000000000001&encoding=text", "encoding", "long poll", 404)]
    public async Task An_ignored_parameter_warns_and_a_strict_request_runs_nothing(
        string method, string target, string name, string advice, int status)
    {
        var store = _listener.Front.Answer;
        _listener.Front.Answer = request => request switch
        {
            RangeEntities => ScriptedRange.Of(),
            WatchPrefix => new ScriptedRange([new WatchEvent[] { new WatchReset() }]),
            _ => store(request),
        };
        var body = method == "POST" ? Batch.Puts(1).Replace('\'', '"') : null;

        var refusal = await _listener.SendAsync(method, target, body, Strict);
        Assert.Equal((400, name), (refusal.Status, refusal.Problem().GetProperty("parameter").GetString()));
        Assert.Empty(_listener.Front.Requests);

        var answer = await _listener.SendAsync(method, target, body, Lenient);
        Assert.Equal(status, answer.Status);
        Assert.Matches($"'{name}'.*{advice}", answer["Kv-Warning"]);
    }
}
