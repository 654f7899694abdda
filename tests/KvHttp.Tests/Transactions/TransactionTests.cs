using System.Text.Json.Nodes;
using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Transactions;

public sealed class TransactionTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new();
    private Listener _listener = null!;

    public async Task InitializeAsync() =>
        _listener = await Listener.StartAsync(Listener.Settings with { TimeProvider = _time, MinDataRate = 0 });

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task One_request_carries_all_operations_and_the_results_keep_their_order()
    {
        var (lease, read) = (await PutAsync("lease", "mine"), await PutAsync("read", "hi"));
        _listener.Front.Requests.Clear();

        var response = await _listener.TransactAsync(Batch.Of(
            $"{{'op':'check','key':'lease','ifMatch':'{lease}'}}", "{'op':'check','key':'free','ifNoneMatch':'*'}",
            "{'op':'put','key':'a','value':'aG8=','ttl':'500ms'}", "{'op':'delete','key':'b'}",
            "{'op':'delete','key':'c','ifNoneMatch':'*'}", "{'op':'get','key':'read'}", "{'op':'get','key':'d'}"));

        var written = (string?)response.Results()[2]["version"];
        string[] expected =
        [
            $"{{'key':'lease','status':200,'version':'{lease}'}}", "{'key':'free','status':200}",
            $"{{'key':'a','status':201,'version':'{written}','expiresAt':{ScriptedFront.FirstMillisecond + 500}}}",
            "{'key':'b','status':202}", $"{{'key':'c','status':202,'version':'{written}'}}",
            $"{{'key':'read','status':200,'version':'{read}','value':'aGk='}}", "{'key':'d','status':404}",
        ];
        Assert.Equal($"{{'results':[{string.Join(',', expected)}]}}", response.Text.Replace('"', '\''));
        var request = _listener.OnlyRequest<TransactionRequest>();
        Assert.Equal((new Quorum(2, 3), 4L << 20), (request.Quorum, request.MaxResultSize));
        Assert.Equal("ho", (await _listener.SendAsync("GET", "/v0/entity?id=a")).Text);
    }

    [Theory]
    [InlineData("", "'op':'check','ifValue':''", 200)]
    [InlineData("hi", "'op':'check','ifValue':''", 412)]
    [InlineData(null, "'op':'check','ifValue':''", 412)]
    [InlineData("hi", "'op':'put','value':'','ifValue':'aGk='", 200)]
    [InlineData("hi", "'op':'delete','ifMatch':'0000000000000001'", 412)]
    [InlineData("hi", "'op':'get','ifNoneMatch':'*'", 412)]
    [InlineData(null, "'op':'get','ifMatch':'*'", 412)]
    [InlineData("1000", "'op':'put','text':'','ifText':'1000'", 200)]
    [InlineData("hi", "'op':'check','ifText':'aGk='", 412)]
    [InlineData(null, "'op':'check','ifText':''", 412)]
    public async Task A_false_condition_names_its_operation_and_the_present_version(
        string? value, string members, int status)
    {
        var version = value is null ? null : await PutAsync("k", value);

        var response = await _listener.TransactAsync(Batch.Of("{'op':'get','key':'a'}", $"{{'key':'k',{members}}}"));

        var body = JsonNode.Parse(response.Body)!;
        Assert.Equal(status, response.Status);
        Assert.Equal(
            status == 412 ? $"1 {version} not-applied" : "",
            $"{body["operation"]} {body["version"]} {body["outcome"]}".Trim());
    }

    [Theory]
    [InlineData("?ack=1", "", "ack is 1, but a transaction uses the default quorum")]
    [InlineData("?replicas=2/2", "", "from is 2")]
    [InlineData("?ttl=5ms", "", "set it on each put")]
    [InlineData("?keepExpiry=1", "", "keepExpiry does not apply to a transaction")]
    [InlineData("?min=0", "", "give each add the field by")]
    [InlineData("?timeout=30001", "", "at most 30000 ms")]
    [InlineData("", "\r\nIf-Match: *", "bad-transaction")]
    public async Task Nothing_runs_with_an_unfit_parameter_or_header(string query, string header, string expected)
    {
        var response = await _listener.TransactAsync(Batch.Gets(1), query, Batch.Json + header);

        Assert.Equal(400, response.Status);
        Assert.Contains(expected, response.Text);
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task The_timeout_is_five_deadlines_unless_it_is_given_or_that_is_too_long()
    {
        await _listener.TransactAsync(Batch.Gets(1));
        await _listener.TransactAsync(Batch.Gets(1), "?timeout=7000&replicas=2/3");

        Assert.Equal([10.0, 7.0], _listener.Front.Requests.Select(request => request.Timeout.TotalSeconds));
        var patient = Listener.Settings with { DefaultTimeout = TimeSpan.FromSeconds(7) };
        Assert.Equal(patient.MaxTimeout, patient.TransactionTimeout);
    }

    [Fact]
    public async Task A_failure_tells_its_outcome_and_counts_for_each_operation()
    {
        (ClientReply Reply, int Status, string Outcome)[] failures =
        [
            (new ResultsTooLarge(5 << 20), 413, "not-applied"),
            (new Unavailable("node-b is not upgraded", TimeSpan.Zero), 503, "not-applied"),
            (new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: false, "node-b is down"), 504, "not-applied"),
            (new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "node-b is down"), 504, "unknown"),
        ];

        foreach (var (reply, status, outcome) in failures)
        {
            _listener.Front.Answer = _ => reply;
            var response = await _listener.TransactAsync(Batch.Puts(3));
            Assert.Equal((status, outcome), (response.Status, OutcomeOf(response)));
        }

        Assert.Equal(failures.Length, _listener.Front.Requests.Count);
        var metrics = (await _listener.SendAsync("GET", "/metrics")).Text;
        Assert.Contains("kv_requests_total{operation=\"put\",outcome=\"refused\"} 3\n", metrics);
        Assert.Contains("kv_requests_total{operation=\"put\",outcome=\"failed\"} 6\n", metrics);
        Assert.Equal(0, _listener.Node.Traffic.InFlight);
    }

    [Theory]
    [InlineData("'op':'delete'", "unknown")]
    [InlineData("'op':'add','by':1", "unknown")]
    [InlineData("'op':'get'", "not-applied")]
    public async Task Without_an_answer_only_a_transaction_that_writes_is_in_doubt(string operation, string outcome)
    {
        _listener.Front.Answer = _ => null;
        var silent = _listener.TransactAsync(Batch.Of($"{{{operation},'key':'k'}}"));
        await Eventually.Holds(() => !_listener.Front.Requests.IsEmpty, "the transaction has started");

        _time.Advance(TimeSpan.FromSeconds(11));

        Assert.Equal((504, outcome), ((await silent).Status, OutcomeOf(await silent)));
    }

    [Fact]
    public async Task A_transaction_does_not_start_after_its_client_has_given_up()
    {
        var headers = $"{Batch.Json}\r\nKv-Not-After: {_time.GetUtcNow().ToUnixTimeMilliseconds() - 1}";

        var response = await _listener.TransactAsync(Batch.Puts(1), "", headers);

        Assert.Equal((503, "not-applied"), (response.Status, OutcomeOf(response)));
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task Only_a_post_is_allowed()
    {
        var response = await _listener.SendAsync("GET", "/v0/transaction");

        Assert.Equal(405, response.Status);
        Assert.Equal("POST", response["Allow"]);
    }

    private static string OutcomeOf(RawResponse response) => response.Problem().GetProperty("outcome").GetString()!;

    /// <returns>The version.</returns>
    private async Task<string> PutAsync(string key, string value) =>
        (await _listener.SendAsync("PUT", $"/v0/entity?id={key}", value))["ETag"]!.Trim('"');
}
