namespace Akka.Kv.Client.Tests.Scripted;

public sealed class CompressingProxyTests
{
    [Fact]
    public async Task An_update_sends_a_weak_tag_back_as_a_strong_one()
    {
        using var node = new ScriptedNode(Reply.Of(200, "a", Weak(7)), Reply.Of(201, "", Weak(8)));
        using var kv = Clients.Of(node);

        var written = await kv.UpdateAsync("k", entry => entry!.Value);

        Assert.Equal("\"0000000000000007\"", node.Requests[1].Headers["If-Match"]);
        Assert.Equal(new KvVersion(8), written!.Version);
    }

    [Fact]
    public async Task A_watch_goes_on_from_a_weak_tag()
    {
        using var node = new ScriptedNode(Reply.Of(200, "a", Weak(7)), Reply.NotFound);
        using var kv = Clients.Of(node);
        await using var watch = kv.WatchAsync("k").GetAsyncEnumerator();

        Assert.NotNull(await watch.Next());
        Assert.Null(await watch.Next());

        Assert.Contains("seen=0000000000000007", node.Requests[1].Line);
    }

    [Fact]
    public async Task Bytes_that_are_still_compressed_are_not_taken_for_the_value()
    {
        using var node = new ScriptedNode(
            Reply.Of(200, "packed", Weak(7) + "Content-Encoding: gzip\r\n"), Reply.Value("plain", 7));
        using var kv = Clients.Of(node);

        Assert.Equal("plain", await kv.GetTextAsync("k"));
    }

    private static string Weak(int version) => $"ETag: W/\"{version:x16}\"\r\n";
}
