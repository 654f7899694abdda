namespace Akka.Kv.Client.Tests.Scripted;

public sealed class WriteRetryTests
{
    private static readonly KvCondition AtSeven = KvCondition.Version(new(7));

    private static readonly Dictionary<string, Func<KvClient, Task>> Unrepeatable = new()
    {
        ["put"] = kv => kv.PutAsync("k", "v"),
        ["empty put"] = kv => kv.PutAsync("k", ""),
        ["delete"] = kv => kv.DeleteAsync("k"),
        ["increment"] = kv => kv.IncrementAsync("k"),
        ["put if absent"] = kv => kv.TryPutAsync("k", "v", KvCondition.Absent),
        ["delete if present"] = kv => kv.TryDeleteAsync("k", KvCondition.Present),
    };

    private static readonly Dictionary<string, Reply> Inconclusive = new()
    {
        ["closed connection"] = Reply.Drop,
        ["outcome unknown"] = Reply.Unknown,
        ["defect"] = Reply.Problem(500, "internal-error"),
        ["a proxy's 502"] = Reply.Of(502, "<html>"),
        ["a proxy's 503"] = Reply.Of(503, "upstream reset"),
        ["a proxy's redirect to its error page"] = Reply.Of(302, headers: "Location: /sorry\r\n"),
        ["another server's 200"] = Reply.Of(200, "welcome"),
    };

    public static IEnumerable<object[]> Cases =>
        from write in Unrepeatable.Keys from reply in Inconclusive.Keys select new[] { write, reply };

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_write_that_could_apply_twice_is_sent_once(string write, string reply)
    {
        using var node = new ScriptedNode(Reply.NotFound, Inconclusive[reply], Reply.Created(1));
        using var kv = Clients.Of(node);
        // On a connection that was used before, .NET is most willing to resend.
        await kv.GetAsync("k");

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Unrepeatable[write](kv));

        Assert.Equal(2, node.Requests.Count);
    }

    [Theory]
    [InlineData(503, "unavailable")]
    [InlineData(429, "too-many-requests")]
    [InlineData(504, "not-enough-replicas")]
    public async Task A_write_that_was_not_applied_is_repeated(int status, string type)
    {
        using var node = new ScriptedNode(Reply.Problem(status, type, "not-applied"), Reply.Created(5));
        using var kv = Clients.Of(node);

        Assert.Equal(new KvVersion(5), await kv.PutAsync("k", "v"));
        Assert.Equal(["v", "v"], node.Requests.Select(request => request.Body));
    }

    [Fact]
    public async Task A_write_passes_over_a_node_that_refuses_the_connection()
    {
        using var node = new ScriptedNode(Reply.Deleted);
        using var kv = new KvClient(Clients.OptionsFor([$"http://127.0.0.1:{FreePorts.Next()}", node.Url]));

        await Task.WhenAll(kv.DeleteAsync("a"), kv.DeleteAsync("b"));

        Assert.Equal(2, node.Requests.Count);
    }

    [Fact]
    public async Task A_write_that_expects_a_version_is_repeated_with_that_version()
    {
        using var node = new ScriptedNode(Reply.Drop, Reply.Unknown, Reply.Created(8));
        using var kv = Clients.Of(node);

        Assert.Equal(new KvWriteResult(true, new(8)), await kv.TryPutAsync("k", "v", AtSeven));
        Assert.All(node.Requests, request => Assert.Equal("\"0000000000000007\"", request.Headers["If-Match"]));
    }

    [Theory]
    [InlineData(412, "precondition-failed")]
    [InlineData(401, "unauthorized")]
    public async Task A_rejected_repeat_says_nothing_of_the_first_attempt(int status, string type)
    {
        using var node = new ScriptedNode(Reply.Drop, Reply.Problem(status, type, "not-applied"));
        using var kv = Clients.Of(node);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.TryPutAsync("k", "v", AtSeven));
    }

    [Fact]
    public async Task An_update_is_not_applied_again_when_its_write_may_have_been()
    {
        using var node = new ScriptedNode(Reply.Value("1", 7), Reply.Drop, Reply.ConditionFailed, Reply.Value("2", 8));
        using var kv = Clients.Of(node);
        var calls = 0;

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.UpdateTextAsync("k", _ => $"{++calls}"));

        Assert.Equal(1, calls);
    }
}
