using System.Net;
using KvCluster.Tests.Transactions;

namespace KvCluster.Tests.Releases;

/// <summary>Transactions beside older nodes. Those of 1.1.0-alpha.0.1104 allow only reads.</summary>
internal static class MixedRingTransactions
{
    private static readonly object Write = new { op = "put", key = "transacted", value = "v"u8.ToArray() };

    public static async Task WritesAreRefused(Node upgraded, Node former)
    {
        using var client = new RawClient(upgraded.Url);
        var refusal = await Eventually.Holds(
            () => client.Transact(Write),
            answer => answer.Body.Contains($"an earlier release runs on {former.Address}"),
            "a transaction is refused for the node of the released commit", Eventually.Patience);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, refusal.Status);
        Assert.Equal(HttpStatusCode.NotFound, (await client.Get("transacted")).Status);
    }

    /// <summary>Makes the requests that must leave the ring's level as it is.</summary>
    /// <param name="key">Is its own value.</param>
    public static async Task ReadsWork(Node upgraded, string key)
    {
        using var client = new RawClient(upgraded.Url);
        var read = await Served(() => client.Transact(new { op = "get", key }));
        Assert.Equal(HttpStatusCode.OK, read.Status);
        Assert.Contains(Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(key)), read.Body);
        var view = await Served(() => client.Call(HttpMethod.Post, "/v0/view?prefix="));
        Assert.Equal(HttpStatusCode.Conflict, view.Status);
        var closed = await Served(() => client.Call(HttpMethod.Delete, "/v0/view?id=0000000000000001"));
        Assert.Equal(HttpStatusCode.NoContent, closed.Status);
    }

    public static async Task WritesWork(Node through)
    {
        using var client = new RawClient(through.Url);
        Assert.Equal(HttpStatusCode.OK, (await Served(() => client.Transact(Write))).Status);
        Assert.Equal("v", (await client.Get("transacted")).Body);
    }

    /// <param name="former">A node of 1.1.0-alpha.0.1421, which has transactions but no add in them.</param>
    public static async Task AddsNeedAnUpgradedNode(Node upgraded, Node former)
    {
        using RawClient today = new(upgraded.Url), old = new(former.Url);
        object[] order = [TransactionCalls.Put("ordered", "v"), new { op = "add", key = "sold", by = 1 }];

        var refusal = await TransactionCalls.Expect(400, () => old.Transact(order));

        // By this member the .NET client knows to try another node.
        Assert.Contains("\"member\":\"op\"", refusal);
        await TransactionCalls.Expect(404, () => today.Get("ordered"));
        var sum = TransactionCalls.ValueOf((await today.Commit(order))[1]);
        Assert.Equal(sum, await TransactionCalls.Expect(200, () => old.Get("sold")));
    }

    private static Task<Answer> Served(Func<Task<Answer>> send) =>
        Eventually.Holds(send, answer => !answer.IsUnserved, "the request is served", Eventually.Patience);
}
