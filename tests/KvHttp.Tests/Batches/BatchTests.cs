namespace KvHttp.Tests.Batches;

public sealed class BatchTests : IAsyncLifetime
{
    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task Each_operation_is_an_ordinary_request_with_the_parameters_of_the_batch()
    {
        const string Query = "?replicas=1/2&timeout=9000";
        var tag = (await _listener.SendAsync("PUT", $"/v0/entity{Query}&id=a%0A%22%C3%A9", "hi"))["ETag"];

        var response = await _listener.PostAsync(
            Batch.Of(
                "{'op':'get','key':'a\\n\\'\\u00e9'}", "{'op':'put','key':'b','value':'aG8=','ttl':'500ms'}",
                "{'op':'delete','key':'c'}", "{'op':'get','key':'d'}"),
            Query);

        Assert.Equal("200, 201, 202, 404", response.Outcomes());
        Assert.Contains($$"""{"key":"a\n\"é","status":200,"version":{{tag}},"value":"aGk="}""", response.Text);
        Assert.All(_listener.Front.Requests, request =>
            Assert.Equal((new Quorum(1, 2), 9.0), (request.Quorum, request.Timeout.TotalSeconds)));
        Assert.Equal(500, _listener.Front.Requests.OfType<PutEntity>().Last().TimeToLive);
        Assert.Equal("ho", (await _listener.SendAsync("GET", "/v0/entity?id=b")).Text);
    }

    [Theory]
    [InlineData("'op':'put','value':'','ifMatch':TAG", "201")]
    [InlineData("'op':'put','value':'','ifMatch':'\\'0000000000000001\\''", "412 not-applied")]
    [InlineData("'op':'put','value':'','ifNoneMatch':'*'", "412 not-applied")]
    [InlineData("'op':'delete','ifMatch':'*'", "202")]
    [InlineData("'op':'get','ifMatch':'0000000000000001'", "412")]
    [InlineData("'op':'get','ifNoneMatch':TAG", "304")]
    [InlineData("'op':'get','ifMatch':TAG,'ifNoneMatch':'0000000000000001'", "200")]
    public async Task A_condition_works_as_its_header_does(string members, string outcome)
    {
        var tag = (await _listener.SendAsync("PUT", "/v0/entity?id=k", "v"))["ETag"]!;

        var response = await _listener.PostAsync(Batch.Of($"{{'key':'k',{members.Replace("TAG", tag)}}}"));

        Assert.Equal(outcome, response.Outcomes());
        Assert.Equal(outcome is "201" or "202", response.Results()[0]["version"]!.ToJsonString() != tag);
        Assert.Equal(outcome is "200", response.Results()[0]["value"] is not null);
    }

    [Theory]
    [InlineData("{'op':'get'}", "", "", "\"operation\":1,\"member\":\"key\"")]
    [InlineData("{'op':'delete','key':'b','ifMatch':'*'}", "?ack=1", "", "\"parameter\":\"ack\",\"operation\":1")]
    [InlineData("{'op':'get','key':'b'}", "?ttl=5ms", "", "\"parameter\":\"ttl\"")]
    [InlineData("{'op':'get','key':'b'}", "", "\r\nIf-Match: *", "conditional headers")]
    public async Task Nothing_of_a_faulty_batch_runs(string second, string query, string header, string expected)
    {
        var response = await _listener.PostAsync(
            Batch.Of("{'op':'delete','key':'a'}", second), query, Batch.Json + header);

        Assert.Equal(400, response.Status);
        Assert.Contains(expected, response.Text);
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task Each_failure_stays_with_its_operation_and_is_counted()
    {
        NodeErrors.Expect("a defect");
        var store = _listener.Front.Answer;
        _listener.Front.Answer = request => request.Key.ToString() switch
        {
            "k0" => new Unavailable("the disk is nearly full", TimeSpan.Zero),
            "k1" => new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "node-b is down"),
            "k2" => "a defect",
            _ => store(request),
        };

        Assert.Equal("503 not-applied, 504 unknown, 500, 201", (await _listener.PostAsync(Batch.Puts(4))).Outcomes());

        var metrics = (await _listener.SendAsync("GET", "/metrics")).Text;
        Assert.Contains("kv_requests_total{operation=\"put\",outcome=\"failed\"} 2\n", metrics);
        Assert.Contains("kv_batch_operations_total 4\n", metrics);
        Assert.Equal(0, _listener.Node.Traffic.InFlight);
        Assert.Contains(_listener.Log.Lines, line => line.Contains("POST /v0/batch failed"));
    }

    [Fact]
    public async Task A_batch_has_0_to_256_operations_and_its_results_keep_their_order()
    {
        Assert.Empty((await _listener.PostAsync(Batch.Of())).Results());
        Assert.Equal(413, (await _listener.PostAsync(Batch.Puts(257))).Status);
        Assert.Empty(_listener.Front.Requests);
        Assert.Equal(
            Enumerable.Range(0, 256).Select(i => $"k{i}"),
            (await _listener.PostAsync(Batch.Gets(256))).Results().Select(result => (string?)result["key"]));
    }

    [Fact]
    public async Task A_browser_gets_no_permission_to_post_from_another_origin()
    {
        var response = await _listener.SendAsync("OPTIONS", "/v0/batch", null, "Origin: http://other.example");

        Assert.Equal((405, "POST"), (response.Status, response["Allow"]));
    }
}
