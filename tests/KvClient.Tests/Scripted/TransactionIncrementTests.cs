namespace Akka.Kv.Client.Tests.Scripted;

public sealed class TransactionIncrementTests
{
    private const string Start = """{"type":"urn:akka-kv:problem:""";

    private static readonly KvOperation[] Transfer =
        [KvOperation.TryIncrement("a", -7, min: 0), KvOperation.Increment("b", 7, TimeSpan.FromSeconds(1))];

    private static readonly Reply Applied = Reply.Of(
        200,
        """
        {"results":[{"key":"a","status":200,"value":"Mw=="},
          {"key":"b","status":200,"version":"0000000000000006","value":"Nw=="}]}
        """);

    /// <summary>What 1.1.0-alpha.0.1421 answers.</summary>
    private static readonly Dictionary<string, Reply> Inconclusive = new()
    {
        ["closed connection"] = Reply.Drop,
        ["outcome unknown"] = Reply.Unknown,
        ["a proxy's 502"] = Reply.Of(502, "<html>"),
        ["no sum"] = Reply.Of(200, """{"results":[{"key":"a","status":200}]}"""),
        ["a bound of no operation"] = Reply.Of(409, Start + """counter-out-of-bounds","counter":"4"}"""),
        ["a bound without a counter"] = Reply.Of(409, Start + """counter-out-of-bounds","operation":0}"""),
    };

    public static IEnumerable<object[]> Doubts =>
        from name in Inconclusive.Keys
        from index in (int[])[0, 1]
        select new object[] { name, index };

    [Fact]
    public async Task Amounts_and_bounds_are_sent_and_each_result_has_its_sum()
    {
        using var node = new ScriptedNode(Applied);
        using var kv = Clients.Of(node);

        var result = await kv.TransactAsync(Transfer);

        Assert.Equal(
            """{"operations":[{"op":"add","key":"a","by":-7,"min":0},{"op":"add","key":"b","by":7,"ttl":"1000ms"}]}""",
            Assert.Single(node.Requests).Body);
        Assert.True(result is { IsApplied: true, FoundCounter: null });
        Assert.True(result.Results is [{ Counter: 3, Version: null, Entry: null }, { Counter: 7, Version.Value: 6 }]);
    }

    [Fact]
    public async Task A_bound_is_a_result_that_names_the_operation_and_its_counter()
    {
        using var node = new ScriptedNode(
            Reply.Of(409, Start + """counter-out-of-bounds","operation":0,"counter":"-4"}"""));
        using var kv = Clients.Of(node);

        var result = await kv.TransactAsync(Transfer);

        Assert.True(result is { IsApplied: false, FailedOperation: 0, FoundCounter: -4, Results: [] });
        Assert.Single(node.Requests);
    }

    [Theory]
    [InlineData("not-a-counter")]
    [InlineData("counter-overflow")]
    public async Task A_value_that_takes_no_increment_is_refused_at_once(string type)
    {
        using var node = new ScriptedNode(Reply.Problem(409, type, "not-applied"), Applied);
        using var kv = Clients.Of(node);

        var refusal = await Assert.ThrowsAsync<KvRefusedException>(() => kv.TransactAsync(Transfer));

        Assert.Equal(type, refusal.ProblemType);
        Assert.Single(node.Requests);
    }

    [Theory]
    [MemberData(nameof(Doubts))]
    public async Task Without_an_outcome_an_increment_with_or_without_bounds_is_not_repeated(string reply, int index)
    {
        using var node = new ScriptedNode(Inconclusive[reply], Applied);
        using var kv = Clients.Of(node);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.TransactAsync([Transfer[index]]));

        Assert.Single(node.Requests);
    }
}
