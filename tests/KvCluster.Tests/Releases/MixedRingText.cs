using System.Net.Http.Json;
using KvCluster.Tests.Transactions;

namespace KvCluster.Tests.Releases;

/// <summary>An older node refuses a put with <c>text</c>, and does not take it for one of an empty value.</summary>
internal static class MixedRingText
{
    /// <param name="route"><c>batch</c> or <c>transaction</c>.</param>
    public static async Task NeedsAnUpgradedNode(string route, Node upgraded, Node former)
    {
        using RawClient today = new(upgraded.Url), old = new(former.Url);
        var key = $"text-in-{route}";
        object[] operations = [new { op = "put", key, text = "1000" }];

        Assert.Contains("\"member\":\"text\"", await TransactionCalls.Expect(400, () => Post(old)));

        await TransactionCalls.Expect(404, () => old.Get(key));
        await Eventually.Holds(
            () => Post(today), answer => answer.Body.Contains("\"status\":201"), "the text is stored",
            Eventually.Patience);
        Assert.Equal("1000", await TransactionCalls.Expect(200, () => old.Get(key)));

        Task<Answer> Post(RawClient node) =>
            node.Call(HttpMethod.Post, $"/v0/{route}", JsonContent.Create(new { operations }));
    }
}
