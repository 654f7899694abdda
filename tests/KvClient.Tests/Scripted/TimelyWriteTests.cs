namespace Akka.Kv.Client.Tests.Scripted;

public sealed class TimelyWriteTests
{
    [Fact]
    public async Task Behind_a_proxy_that_drops_the_window_the_key_ends_with_its_value()
    {
        using var node = new ScriptedNode(Reply.Created(1), Reply.Created(2));
        using var kv = Clients.Of(node);

        var result = await kv.TryPutAsync("k", "v", KvCondition.Timely);

        Assert.True(result is { IsApplied: true, Version.Value: 2 });
        Assert.Equal(["", "v"], node.Requests.Select(request => request.Body));
    }
}
