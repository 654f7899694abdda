namespace Akka.Kv.Client.Tests.Scripted;

public sealed class TransactionFormatTests
{
    private static readonly KvCondition Open = KvCondition.Value("open");

    private static readonly Dictionary<string, Func<KvClient, Task>> Unfit = new()
    {
        ["no operation"] = kv => kv.TransactAsync([]),
        ["endless operations"] = kv => kv.TransactAsync(
            Enumerable.Range(0, int.MaxValue).Select(i => KvOperation.Get($"{i}"))),
        ["a key twice"] = kv => kv.TransactAsync([KvOperation.Check("k", Open), KvOperation.Delete("k")]),
        ["null"] = kv => kv.TransactAsync([KvOperation.Get("k"), null!]),
        ["an expiry change"] = kv => kv.TransactAsync([KvOperation.Expire("k", null)]),
        ["timely"] = kv => kv.TransactAsync([KvOperation.Delete("k", KvCondition.Timely)]),
        ["a put on a value"] = kv => kv.TryPutAsync("k", "v", Open),
        ["a delete on a value"] = kv => kv.TryDeleteAsync("k", Open),
        ["an expiry change on a value"] = kv => kv.TryExpireAsync("k", null, Open),
        ["a batch with a value"] = kv => kv.BatchAsync([KvOperation.Delete("k"), KvOperation.Delete("k", Open)]),
        ["a batch with a check"] = kv => kv.BatchAsync([KvOperation.Check("k", KvCondition.Present)]),
        ["a batch with a conditional get"] = kv => kv.BatchAsync([KvOperation.Get("k", KvCondition.Present)]),
    };

    public static IEnumerable<object[]> UnfitCalls => Unfit.Keys.Select(name => new object[] { name });

    [Theory]
    [MemberData(nameof(UnfitCalls))]
    public async Task What_a_route_cannot_carry_is_refused_before_anything_is_sent(string call)
    {
        using var node = new ScriptedNode(Reply.Created(1));
        using var kv = Clients.Of(node);

        await Assert.ThrowsAsync<ArgumentException>(() => Unfit[call](kv));

        Assert.Empty(node.Requests);
    }

    [Fact]
    public async Task Every_condition_is_sent_and_a_false_one_is_named()
    {
        using var node = new ScriptedNode(Reply.Of(
            412, """{"type":"urn:akka-kv:problem:precondition-failed","operation":2,"version":"0000000000000009"}"""));
        using var kv = Clients.Of(node);

        var result = await kv.TransactAsync(
        [
            KvOperation.Check("a", KvCondition.Value("")), KvOperation.Get("b", KvCondition.Present),
            KvOperation.Put("c", "hi", TimeSpan.FromSeconds(1), KvCondition.Absent),
            KvOperation.Delete("d", KvCondition.Version(new(7))),
        ]);

        Assert.Equal(
            """
            {"operations":[{"op":"check","key":"a","ifValue":""},{"op":"get","key":"b","ifMatch":"*"},
            {"op":"put","key":"c","value":"aGk=","ttl":"1000ms","ifNoneMatch":"*"},
            {"op":"delete","key":"d","ifMatch":"0000000000000007"}]}
            """.ReplaceLineEndings(""),
            Assert.Single(node.Requests).Body);
        Assert.True(result is { IsApplied: false, FailedOperation: 2, FoundVersion.Value: 9, Results: [] });
    }

    [Fact]
    public void Conditions_on_equal_values_are_equal_and_hold_only_for_that_value()
    {
        KvEntry?[] entries = [null, new("k", "open"u8.ToArray(), new(1)), new("k", "opened"u8.ToArray(), new(1))];

        Assert.Equal(Open, KvCondition.Value("open"u8.ToArray()));
        Assert.NotEqual(KvCondition.Present, KvCondition.Value(""));
        Assert.Equal([false, true, false], entries.Select(Open.IsMetBy));
    }

    [Fact]
    public async Task A_decorator_of_an_earlier_release_does_not_pretend_to_be_atomic()
    {
        using var node = new ScriptedNode(Reply.Deleted);
        using var kv = Clients.Of(node);
        IKvClient decorator = new ReleasedDecorator(kv);

        await Assert.ThrowsAsync<NotSupportedException>(() => decorator.TransactAsync([KvOperation.Delete("k")]));
    }
}
