namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The client's clock jumps, but the handler's timer does not fire, as in a process that was frozen.</summary>
public sealed class IdleConnectionTests
{
    [Theory]
    [InlineData(29, 1)]
    [InlineData(31, 2)]
    public async Task A_write_takes_no_connection_that_has_been_idle_too_long(int seconds, int connection)
    {
        using var node = new ScriptedNode(Reply.Created(1));
        var time = new FakeTimeProvider();
        var options = Clients.OptionsFor(node);
        options.TimeProvider = time;
        using var kv = new KvClient(options);
        await kv.PutAsync("k", "before");

        time.Advance(TimeSpan.FromSeconds(seconds));
        await kv.PutAsync("k", "after").WaitAsync(Clients.Patience);

        Assert.Equal([1, connection], node.Requests.Select(request => request.Connection));
    }
}
