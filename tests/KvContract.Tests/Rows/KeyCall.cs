using System.Text.Json.Serialization;

namespace KvContract.Tests.Rows;

/// <summary>A request to a driver for a call on one key.</summary>
internal sealed record KeyCall(
    [property: JsonPropertyName("op")] string Op, [property: JsonPropertyName("key")] string Key)
{
    /// <summary>What <see cref="Seed"/> stores.</summary>
    public const string Old = "old";

    /// <summary>What a put stores, unless the row says otherwise.</summary>
    public const string New = "new";

    [JsonPropertyName("value")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Value { get; init; } = Op == "put" ? New : null;

    /// <summary>The name by which the op <c>cancel</c> finds the call.</summary>
    [JsonPropertyName("signal")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Signal { get; init; }

    /// <summary>Calls of one op on keys that have the value <see cref="Old"/>. No key is a part of another.</summary>
    public static async Task<KeyCall[]> Seed(Scene scene, string op, int count)
    {
        KeyCall[] calls = [.. Enumerable.Range(0, count).Select(at => new KeyCall(op, $"{scene.Prefix}{op}{at}x"))];
        var written = await scene.Store.BatchAsync(calls.Select(call => KvOperation.Put(call.Key, Old)));
        Assert.All(written, result => Assert.Null(result.Error));
        return calls;
    }

    /// <summary>Checks the outcome, the value that a get has read, and how often a node has applied a write.</summary>
    public async Task MustEnd(Client client, Task<JsonNode> answering, string outcome, int applied = 1)
    {
        var answer = await answering;
        var isRight = (string?)answer["outcome"] == outcome
            && (Op != "get" || outcome != "ok" || (string?)answer["value"] == Old);
        Assert.True(isRight, $"the {Op} of {Key} must end as {outcome}: {answer.ToJsonString()}");
        var count = client.Traffic.All.Count(exchange => exchange.Wrote(Key));
        Assert.True(Op == "get" || count == applied, $"applications of {Key}: {count}, but must be {applied}");
    }

    /// <summary>For a call that was applied, but whose result is lost: only a get may be repeated.</summary>
    public Task MustEndInDoubt(Client client, Task<JsonNode> answering) =>
        MustEnd(client, answering, Op == "get" ? "ok" : "unknown");

    public bool IsIn(string line) => line.Contains(Key, StringComparison.Ordinal);
}
