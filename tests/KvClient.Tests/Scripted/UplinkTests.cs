namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The clients' contract has the slow link. These show that the limit costs a fast link little.</summary>
public sealed class UplinkTests
{
    private static readonly byte[] Large = new byte[100_000];

    [Fact]
    public async Task Reads_and_small_writes_pass_the_large_writes_that_wait_for_the_link()
    {
        using var node = new ScriptedNode(request => request.Body.Length == Large.Length ? Reply.Silence
            : request.Body.Length > 0 ? Reply.Created(1) : Reply.NotFound);
        using var kv = ClientWithStoppedClock(node);
        _ = Burst(kv);
        await Eventually.Holds(() => node.Requests.Count >= 2, "the first uploads");

        Assert.Null(await kv.GetAsync("k").WaitAsync(Clients.Patience));
        await kv.PutAsync("k", "small").WaitAsync(Clients.Patience);

        Assert.Equal(4, node.Requests.Count);
    }

    [Fact]
    public async Task Each_quick_upload_makes_room_for_two_more()
    {
        const int Answered = 8;
        using var queued = new ManualResetEventSlim();
        using var node = new ScriptedNode(
            request => queued.Wait(Clients.Patience) && request.Index < Answered ? Reply.Created(1) : Reply.Silence);
        using var kv = ClientWithStoppedClock(node);

        _ = Burst(kv);
        queued.Set();

        await Eventually.Holds(() => node.Requests.Count == 2 + (2 * Answered), "ten uploads at once");
    }

    private static KvClient ClientWithStoppedClock(ScriptedNode node)
    {
        var options = Clients.OptionsFor(node);
        options.TimeProvider = new FakeTimeProvider();
        return new(options);
    }

    private static Task<KvVersion[]> Burst(KvClient kv) =>
        Task.WhenAll(Enumerable.Range(0, 100).Select(index => kv.PutAsync($"large/{index}", Large)));
}
