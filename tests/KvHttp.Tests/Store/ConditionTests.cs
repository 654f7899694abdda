using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Store;

/// <summary>Conditional headers. The key <c>k</c> has a value with <see cref="Tag"/>.</summary>
public sealed class ConditionTests : IAsyncLifetime
{
    private const string Target = "/v0/entity?id=k";
    private const string Tag = "\"0e8d4a5100000001\"";
    private const string Other = "\"0e8d4a5100000002\"";
    private const string Written = "Sun, 09 Sep 2001 01:46:40 GMT";
    private const string Before = "Sun, 09 Sep 2001 01:46:39 GMT";

    private Listener _listener = null!;

    public async Task InitializeAsync()
    {
        _listener = await Listener.StartAsync();
        Assert.Equal(Tag, (await _listener.SendAsync("PUT", Target, "old"))["ETag"]);
    }

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData(true, "If-Match: " + Tag)]
    [InlineData(true, "If-Match: *")]
    [InlineData(true, "If-Match: \"a,b\", W/\"c\" ,, " + Other + ",\t" + Tag + ",")]
    [InlineData(true, "If-Match: " + Other, "If-Match: " + Tag)]
    [InlineData(true, "If-Match: \"\\\", " + Tag)]
    [InlineData(true, "If-Match: " + Tag, "If-Unmodified-Since: " + Before)]
    [InlineData(false, "If-Match: " + Other)]
    [InlineData(false, "If-Match: W/" + Tag)]
    [InlineData(false, "If-Match: \"0E8D4A5100000001\"")]
    [InlineData(false, "If-Match: \"e8d4a5100000001\"")]
    [InlineData(false, "If-Match: \"a,*,b\"")]
    [InlineData(false, "If-Match: \"\"")]
    [InlineData(false, "If-Match:")]
    public async Task If_Match_compares_strongly_in_reads_and_writes(bool holds, params string[] headers)
    {
        var get = await _listener.SendAsync("GET", Target, null, headers);
        var head = await _listener.SendAsync("HEAD", Target, null, headers);
        var put = await _listener.SendAsync("PUT", Target, "new", headers);

        Assert.Equal(holds ? (200, 200, 201) : (412, 412, 412), (get.Status, head.Status, put.Status));
        Assert.Equal((Tag, Tag), (get["ETag"], head["ETag"]));
        var after = await _listener.SendAsync("GET", Target);
        Assert.Equal((holds ? "new" : "old", put["ETag"]), (after.Text, after["ETag"]));
    }

    [Theory]
    [InlineData("PUT", "k", "If-None-Match: *", 412)]
    [InlineData("PUT", "none", "If-None-Match: *", 201)]
    [InlineData("PUT", "none", "If-Match: *", 412)]
    [InlineData("PUT", "k", "If-None-Match: " + Other + ", W/" + Tag, 412)]
    [InlineData("PUT", "k", "If-None-Match: W/" + Other, 201)]
    [InlineData("PUT", "none", "If-None-Match: " + Tag, 201)]
    [InlineData("DELETE", "k", "If-None-Match: " + Tag, 412)]
    [InlineData("DELETE", "k", "If-Match: " + Tag, 202)]
    [InlineData("DELETE", "k", "If-Match: " + Other, 412)]
    [InlineData("DELETE", "none", "If-Match: *", 412)]
    [InlineData("DELETE", "none", "If-None-Match: *", 202)]
    public async Task A_write_answers_with_its_own_tag_or_with_the_current_one(
        string method, string key, string header, int status)
    {
        var answer = await _listener.SendAsync(method, $"/v0/entity?id={key}", method == "PUT" ? "v" : null, header);

        Assert.Equal((status, "2/3"), (answer.Status, answer["Kv-Acks"]));
        Assert.Equal(status != 412 ? "\"0e8d4a5100000401\"" : key == "k" ? Tag : null, answer["ETag"]);
        if (status == 412)
            Assert.Equal("not-applied", answer.Problem().GetProperty("outcome").GetString());
    }

    [Theory]
    [InlineData(412, "If-Match: " + Other, "If-None-Match: " + Tag)]
    [InlineData(304, "If-Match: " + Tag, "If-None-Match: " + Tag)]
    [InlineData(200, "If-Match: " + Tag, "If-None-Match: " + Other)]
    [InlineData(412, "If-Match: 0e8d4a5100000001")]
    [InlineData(412, "If-Match: *, " + Tag)]
    [InlineData(412, "If-Unmodified-Since: " + Before, "If-None-Match: *")]
    [InlineData(200, "If-Unmodified-Since: " + Written)]
    [InlineData(200, "If-Unmodified-Since: yesterday")]
    public async Task A_read_evaluates_its_conditions_in_order_unless_the_key_has_no_value(
        int status, params string[] headers)
    {
        Assert.Equal(status, (await _listener.SendAsync("GET", Target, null, headers)).Status);
        Assert.Equal(404, (await _listener.SendAsync("GET", "/v0/entity?id=none", null, headers)).Status);
    }

    [Theory]
    [InlineData(412, "If-Match: " + Tag)]
    [InlineData(200, "If-Match: *")]
    [InlineData(304, "If-None-Match: *")]
    [InlineData(200, "If-None-Match: " + Tag)]
    [InlineData(200, "If-Unmodified-Since: " + Before)]
    public async Task A_range_exists_but_has_no_tag_and_no_date(int status, string header)
    {
        _listener.Front.Answer = _ => ScriptedRange.Of();

        Assert.Equal(status, (await _listener.SendAsync("GET", "/v0/entities?start=a", null, header)).Status);
    }

    [Theory]
    [InlineData("&ack=2&from=3", null)]
    [InlineData("&replicas=2/3", null)]
    [InlineData("&ack=1", "ack")]
    [InlineData("&ack=3", "ack")]
    [InlineData("&from=2", "from")]
    public async Task A_conditional_write_accepts_only_the_default_quorum(string query, string? wrong)
    {
        var answer = await _listener.SendAsync("PUT", Target + query, "v", "If-Match: *");

        Assert.Equal(wrong is null ? 201 : 400, answer.Status);
        if (wrong is null)
            Assert.Equal(new Quorum(0, 0), _listener.Front.Requests.Last().Given);
        else
            Assert.Equal(wrong, answer.Problem().GetProperty("parameter").GetString());
    }

    [Theory]
    [InlineData("GET")]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    public async Task A_412_for_a_weak_tag_names_the_cause_and_the_remedy(string method)
    {
        var weak = await _listener.SendAsync(method, Target, "", "If-Match: W/" + Tag);
        var stale = await _listener.SendAsync(method, Target, "", "If-Match: " + Other);

        Assert.Equal((412, 412), (weak.Status, stale.Status));
        Assert.Matches("weak ETag.*proxy.*without it", weak.Text);
        Assert.DoesNotContain("weak", stale.Text);
    }

    [Theory]
    [InlineData("get", Tag, "304")]
    [InlineData("get", Other, "200")]
    [InlineData("delete", Tag, "412 not-applied")]
    [InlineData("delete", Other, "202")]
    public async Task A_batch_compares_ifNoneMatch_weakly(string op, string tag, string outcome)
    {
        var batch = Batch.Of($"{{'op':'{op}','key':'k','ifNoneMatch':'W/\\'{tag.Trim('"')}\\''}}");

        Assert.Equal(outcome, (await _listener.PostAsync(batch)).Outcomes());
    }

    [Fact]
    public async Task A_list_may_be_as_long_as_the_limit_of_the_headers_allows()
    {
        string Header(int others) => "If-Match: " + string.Concat(Enumerable.Repeat(Other + ",", others)) + Tag;

        Assert.Equal(431, (await _listener.SendAsync("DELETE", Target, null, Header(1800))).Status);
        Assert.Equal(202, (await _listener.SendAsync("DELETE", Target, null, Header(1700))).Status);
    }

    [Theory]
    [InlineData(true, "unknown")]
    [InlineData(false, "not-applied")]
    public async Task A_504_says_whether_the_write_may_still_apply(bool isUnknown, string outcome)
    {
        _listener.Front.Answer = _ => new NotEnoughReplicas(2, 1, 3, isUnknown, "node-b is down");

        var answer = await _listener.SendAsync("PUT", Target, "v", "If-Match: *");

        Assert.Equal((504, outcome), (answer.Status, answer.Problem().GetProperty("outcome").GetString()));
    }

    [Fact]
    public async Task A_lifted_entry_shows_its_tag_and_not_its_version()
    {
        var lifted = Entry.Put(Key.Of("k"), new Version(0x0e8d4a5100000001), "v"u8.ToArray())
            .Lift(new Version(0x1a1fc30134807e32));
        _listener.Front.Answer =
            request => request is RangeEntities ? ScriptedRange.Of([lifted]) : new Found(lifted, 2, 3);

        var get = await _listener.SendAsync("GET", Target, null, "If-Match: " + Tag);
        var known = await _listener.SendAsync("GET", Target, null, "If-None-Match: " + Tag);
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Accept.ParseAdd("application/x-ndjson");
        var range = await client.GetStringAsync(new Uri($"http://127.0.0.1:{_listener.Port}/v0/entities?start=a"));

        Assert.Equal((200, Tag, Written, 304), (get.Status, get["ETag"], get["Last-Modified"], known.Status));
        Assert.Contains($"\"version\":{Tag}", range);
    }
}
