namespace KvHttp.Tests.Requests;

/// <summary>Requests that are refused before they reach the front actor.</summary>
public sealed class RefusalTests : IAsyncLifetime
{
    private Listener _listener = null!;

    public async Task InitializeAsync() =>
        _listener = await Listener.StartAsync(
            Listener.Settings with { MaxValueSize = 100, MaxTimeout = TimeSpan.FromSeconds(10) });

    public async Task DisposeAsync()
    {
        Assert.Empty(_listener.Front.Requests);
        Assert.False(_listener.Log.Lines.Any(), string.Join("\n", _listener.Log.Lines));
        await _listener.DisposeAsync();
    }

    [Theory]
    [InlineData("/v0/entity", "id")]
    [InlineData("/v0/entity?", "id")]
    [InlineData("/v0/entity?id=", "id")]
    [InlineData("/v0/entity?id=%ff", "id")]
    [InlineData("/v0/entity?id=k&ack=x", "ack")]
    [InlineData("/v0/entity?id=k&ack=1%00", "ack")]
    [InlineData("/v0/entity?id=k&ack=99999999999999999999", "ack")]
    [InlineData("/v0/entity?id=k&ack=4", "ack")]
    [InlineData("/v0/entity?id=k&ack=2&from=1", "ack")]
    [InlineData("/v0/entity?id=k&from=4", "from")]
    [InlineData("/v0/entity?id=k&from=-1", "from")]
    [InlineData("/v0/entity?id=k&replicas=3/2", "ack")]
    [InlineData("/v0/entity?id=k&replicas=2-3", "replicas")]
    [InlineData("/v0/entity?id=k&ttl=-1", "ttl")]
    [InlineData("/v0/entity?id=k&timeout=0", "timeout")]
    [InlineData("/v0/entity?id=k&timeout=10001", "timeout")]
    public async Task The_problem_names_the_bad_parameter(string target, string parameter)
    {
        foreach (var method in new[] { "GET", "PUT", "DELETE" })
        {
            var answer = await _listener.SendAsync(method, target, method == "PUT" ? "v" : null);

            Assert.Equal((400, "Bad Request"), (answer.Status, answer.Reason));
            Assert.Equal(parameter, answer.Problem().GetProperty("parameter").GetString());
        }
    }

    [Fact]
    public async Task A_key_that_is_too_long_is_refused()
    {
        var answer = await _listener.SendAsync("GET", "/v0/entity?id=" + new string('k', 1025));

        Assert.Equal(400, answer.Status);
        Assert.Equal("id", answer.Problem().GetProperty("parameter").GetString());
    }

    [Theory]
    [InlineData("/web")]
    [InlineData("/web/")]
    [InlineData("/index.html")]
    [InlineData("/v0")]
    [InlineData("/v0/")]
    [InlineData("/v0/entity/")]
    [InlineData("/v0/entity/k")]
    [InlineData("/v0/Entity?id=k")]
    [InlineData("/v0/entit?id=k")]
    [InlineData("/v1/entity?id=k")]
    [InlineData("/entity?id=k")]
    [InlineData("//v0/entity?id=k")]
    [InlineData("/health")]
    [InlineData("/health/")]
    [InlineData("/abracadabra")]
    [InlineData("/%00?id=k")]
    public async Task An_unknown_path_gets_400(string target)
    {
        foreach (var method in new[] { "GET", "HEAD", "PUT", "DELETE", "POST", "OPTIONS", "PATCH" })
        {
            var answer = await _listener.SendAsync(method, target, method == "PUT" ? "v" : null);
            Assert.Equal(400, answer.Status);
            if (method != "HEAD")
                answer.Problem();
        }
    }

    [Theory]
    [InlineData("POST")]
    [InlineData("OPTIONS")]
    [InlineData("TRACE")]
    [InlineData("PROPFIND")]
    [InlineData("get")]
    public async Task An_unsupported_method_gets_405_with_the_allowed_ones(string method)
    {
        var answer = await _listener.SendAsync(method, "/v0/entity?id=k", method == "POST" ? "value" : null);

        Assert.Equal((405, "GET, HEAD, PUT, PATCH, DELETE"), (answer.Status, answer["Allow"]));
        answer.Problem();
    }

    [Fact]
    public async Task A_PUT_without_a_length_or_chunks_gets_411()
    {
        var answer = await _listener.SendAsync("PUT", "/v0/entity?id=k");

        Assert.Equal((411, "Length Required"), (answer.Status, answer.Reason));
        answer.Problem();
    }

    [Fact]
    public async Task An_announced_value_that_is_too_large_is_refused_before_it_is_sent()
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync("PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 101\r\n\r\n");

        var answer = await client.ReadAsync();
        Assert.Equal(413, answer.Status);
        Assert.Equal(100, answer.Problem().GetProperty("maxValueSize").GetInt32());

        await client.SendAsync(new string('v', 101) + Listener.Request("GET", "/health/live"));
        Assert.Equal(200, (await client.ReadAsync()).Status);
    }

    [Fact]
    public async Task A_refusal_before_100_Continue_closes_the_connection()
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync(
            "PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 5000000000\r\nExpect: 100-continue\r\n\r\n");

        Assert.Equal(413, (await client.ReadAsync()).Status);
        Assert.True(await client.IsClosedAsync(), "bytes came after the final answer");
    }

    [Fact]
    public async Task A_chunked_value_is_refused_once_it_is_too_large()
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync("PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nTransfer-Encoding: chunked\r\n\r\n");
        await client.SendAsync("40\r\n" + new string('v', 64) + "\r\n");
        await client.SendAsync("40\r\n" + new string('v', 64) + "\r\n");

        Assert.Equal(413, (await client.ReadAsync()).Status);

        await client.SendAsync("0\r\n\r\n" + Listener.Request("GET", "/health/live"));
        Assert.Equal(200, (await client.ReadAsync()).Status);
    }

    [Theory]
    [InlineData("condition-unsupported", "If-None-Match: \"*\"")]
    [InlineData("condition-unsupported", "If-None-Match: \"0000000000000001\", 0000000000000002")]
    [InlineData("condition-unsupported", "If-None-Match: *, *")]
    [InlineData("condition-unsupported", "If-None-Match:")]
    [InlineData("condition-unsupported", "If-None-Match: *", "If-Match: *")]
    [InlineData("condition-unsupported", "If-None-Match: *", "If-Unmodified-Since: Thu, 01 Jan 1970 00:00:00 GMT")]
    [InlineData("condition-unsupported", "If-Unmodified-Since: Thu, 01 Jan 1970 00:00:00 GMT")]
    [InlineData("bad-condition", "If-Match: 0000000000000001")]
    [InlineData("bad-condition", "If-Match: \"0000000000000001")]
    [InlineData("bad-condition", "If-Match: \"")]
    [InlineData("bad-condition", "If-Match: \"a b\"")]
    [InlineData("bad-condition", "If-Match: \"a\"\"b\"")]
    [InlineData("bad-condition", "If-Match: w/\"a\"")]
    [InlineData("bad-condition", "If-Match: \"a\", *")]
    [InlineData("bad-condition", "If-Match: *", "If-Match: *")]
    public async Task A_write_whose_condition_is_not_evaluated_is_refused(string problem, params string[] headers)
    {
        foreach (var (method, body) in new[] { ("PUT", "v"), ("DELETE", null) })
        {
            var answer = await _listener.SendAsync(method, "/v0/entity?id=k", body, headers);

            Assert.Equal(400, answer.Status);
            Assert.EndsWith(":" + problem, answer.Problem().GetProperty("type").GetString());
        }

        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task A_part_of_a_value_does_not_replace_the_whole()
    {
        var answer = await _listener.SendAsync("PUT", "/v0/entity?id=k", "01234", "Content-Range: bytes 0-4/10");

        Assert.Equal(400, answer.Status);
        Assert.Contains("Content-Range", answer.Problem().GetProperty("detail").GetString());
    }

    [Theory]
    [InlineData("Content-Encoding: gzip")]
    [InlineData("Content-Encoding: identity, br")]
    [InlineData("Content-Encoding: identity\r\nContent-Encoding: zstd")]
    public async Task An_encoding_that_a_GET_could_not_return_is_refused(string header)
    {
        var answer = await _listener.SendAsync("PUT", "/v0/entity?id=k", "v", header);

        Assert.Equal((415, "identity"), (answer.Status, answer["Accept-Encoding"]));
        answer.Problem();
    }

    [Theory]
    [InlineData("gzip, chunked")]
    [InlineData("foo\r\nTransfer-Encoding: chunked")]
    [InlineData("chunked, chunked")]
    public async Task A_body_with_an_unsupported_transfer_encoding_is_not_stored(string codings)
    {
        foreach (var method in new[] { "PUT", "DELETE", "GET" })
        {
            using var client = await _listener.ConnectAsync();
            await client.SendAsync(
                Listener.Request(method, "/v0/entity?id=k", null, "Transfer-Encoding: " + codings)
                + "3\r\nabc\r\n0\r\n\r\n" + Listener.Request("GET", "/health/live"));

            var answer = await client.ReadAsync();
            Assert.Equal((501, "Not Implemented"), (answer.Status, answer.Reason));
            answer.Problem();
            Assert.Equal(200, (await client.ReadAsync()).Status);
        }
    }

    [Fact]
    public async Task A_truncated_body_is_not_stored()
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync("PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 50\r\n\r\nonly this");
        client.FinishSending();

        Assert.Equal("", await client.ReadToEndAsync());
    }

    [Theory]
    [InlineData("zz\r\nabc\r\n0\r\n\r\n")]
    [InlineData("3\r\nabcdef\r\n0\r\n\r\n")]
    [InlineData("-3\r\nabc\r\n0\r\n\r\n")]
    [InlineData("FFFFFFFFFFFFFFFFFF\r\nabc\r\n0\r\n\r\n")]
    public async Task Broken_chunks_are_a_bad_request_and_end_the_connection(string chunks)
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync(
            "PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks);

        var answer = await client.ReadAsync();
        Assert.Equal(400, answer.Status);
        answer.Problem();
        Assert.True(await client.IsClosedAsync(), "the connection was kept");
    }

    [Fact]
    public async Task A_client_that_disconnects_during_the_body_leaves_no_trace()
    {
        using (var client = await _listener.ConnectAsync())
        {
            await client.SendAsync(Encoding.ASCII.GetBytes(
                "PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 50\r\n\r\nonly this"));
            client.Reset();
        }

        Assert.Equal(200, (await _listener.SendAsync("GET", "/health/live")).Status);
    }
}
