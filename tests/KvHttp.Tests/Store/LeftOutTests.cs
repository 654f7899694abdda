namespace KvHttp.Tests.Store;

public sealed class LeftOutTests
{
    private const string Range = "/v0/entities?start=a&cluster=1";

    private static readonly RangeChunk Whole = new([], IsLast: true, ActorRefs.Nobody, 5, 5);
    private static readonly RangeChunk Partial = Whole with { Acks = 3, LeftOut = ["b:1", "c:1"] };

    [Theory]
    [InlineData("GET", "/v0/keys", false)]
    [InlineData("GET", "/v0/keys?waitForAll=1", true)]
    [InlineData("GET", "/v0/keys?view=1a1fc30134807e32", true)]
    [InlineData("DELETE", "/v0/keys?prefix=p", true)]
    [InlineData("GET", Range, false)]
    [InlineData("GET", Range + "&waitForAll=1", true)]
    public async Task An_answer_names_the_nodes_that_were_left_out(string method, string target, bool waitsForAll)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => Partial;

        Assert.Equal("b:1, c:1", (await listener.SendAsync(method, target))["Kv-Left-Out"]);
        Assert.Equal(waitsForAll, listener.OnlyRequest<RangeEntities>().WaitsForAll);

        listener.Front.Answer = _ => Whole;
        Assert.Null((await listener.SendAsync(method, target))["Kv-Left-Out"]);
    }

    [Theory]
    [InlineData(0, """{"complete":true,"count":1}""")]
    [InlineData(1, """{"complete":true,"count":1,"leftOut":["b:1","c:1"]}""")]
    public async Task The_summary_of_a_range_that_waits_for_all_names_nodes_that_fail_midway(int waits, string summary)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new ScriptedRange([new[] { ScriptedRange.Entry("a", "") }, Partial]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(
            Listener.Request("GET", $"{Range}&summary=1&waitForAll={waits}", null, "Accept: application/x-ndjson"));

        Assert.Equal(200, (await client.ReadAsync()).Status);
        Assert.Equal(summary + "\n", Encoding.UTF8.GetString((await client.ReadChunksAsync())[^1]));
    }
}
