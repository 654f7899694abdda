namespace KvCluster.Tests.Transactions;

/// <summary>
/// Requests that are repeated until a node, cold or busy, serves them. A transaction with an unknown outcome cannot
/// apply after its repetition, which ends it first.
/// </summary>
internal static class TransactionCalls
{
    public static object Put(string key, string value) => new { op = "put", key, value = Bytes(value) };

    public static object Get(string key) => new { op = "get", key };

    public static object Delete(string key) => new { op = "delete", key };

    public static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    /// <param name="entry">An entry of a listing, or a transaction's result.</param>
    public static string ValueOf(JsonNode? entry) =>
        Encoding.UTF8.GetString(Convert.FromBase64String((string)entry!["value"]!));

    /// <returns>The body.</returns>
    public static async Task<string> Expect(int status, Func<Task<Answer>> send)
    {
        var answer = await Eventually.Holds(
            send, sent => !sent.IsUnserved, "an answer", Eventually.Patience, everyMs: 100);
        Assert.True((int?)answer.Status == status, $"expected {status}, and got {answer}");
        return answer.Body;
    }

    /// <returns>The results.</returns>
    public static async Task<JsonArray> Commit(this RawClient node, params IEnumerable<object> operations) =>
        JsonNode.Parse(await Expect(200, () => node.Transact(operations)))!["results"]!.AsArray();

    /// <summary>Only once the ring has written a transaction.</summary>
    /// <returns>Its id.</returns>
    public static async Task<string> OpenView(this RawClient node, string prefix)
    {
        var body = await Expect(
            201, () => node.Call(HttpMethod.Post, $"/v0/view?prefix={Uri.EscapeDataString(prefix)}"));
        return (string)JsonNode.Parse(body)!["view"]!;
    }

    public static Task CloseView(this RawClient node, string view) =>
        Expect(204, () => node.Call(HttpMethod.Delete, $"/v0/view?id={view}"));

    /// <returns>The entries as <c>a=1</c>, with the prefix cut off their keys.</returns>
    public static async Task<IEnumerable<string>> Under(this RawClient node, string prefix, string? view = null) =>
        (await node.List(prefix, view is null ? "" : $"view={view}"))
        .ConvertAll(entry => $"{((string)entry["key"]!)[prefix.Length..]}={ValueOf(entry)}");
}
