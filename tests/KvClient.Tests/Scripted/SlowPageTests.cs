namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>Pages for which the nodes wait for a slow peer, and then leave it out.</summary>
public sealed class SlowPageTests : IDisposable
{
    private const string LeftOut = "Kv-Left-Out: c:1\r\n";

    private readonly FakeTimeProvider _time = new();
    private readonly ScriptedNode[] _nodes;
    private Func<Received, Reply> _script = _ => Reply.Drop;
    private int _pages;

    public SlowPageTests() =>
        _nodes = [.. Enumerable.Range(0, 3).Select(_ => new ScriptedNode(request => _script(request)))];

    private IEnumerable<int> Counts => _nodes.Select(node => node.Requests.Count).Order();

    public void Dispose() => Array.ForEach(_nodes, node => node.Dispose());

    [Theory]
    [InlineData(false, "", 2)]
    [InlineData(false, LeftOut, 6)]
    [InlineData(true, "", 2)]
    [InlineData(true, LeftOut, 6)]
    public async Task Pages_stay_with_a_node_only_if_it_leaves_another_out(bool deletes, string header, int most)
    {
        _script = _ => Page(isLast: ++_pages == 6, header);
        using var kv = Clients.Of(_nodes);

        if (deletes)
            await kv.DeletePrefixAsync("p");
        else
            await kv.ListAsync("p").ToListAsync();

        Assert.Equal(most, Counts.Max());
    }

    [Fact]
    public async Task Pages_move_together_to_another_node_when_theirs_fails()
    {
        _script = _ => ++_pages == 2 ? Reply.Unknown : Page(isLast: _pages == 6, LeftOut);
        using var kv = Clients.Of(_nodes);

        await kv.ListAsync("p").ToListAsync();

        Assert.Equal([0, 2, 4], Counts);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task A_short_timeout_leaves_a_node_time_to_wait_for_all_even_after_others_hung(int hungNodes)
    {
        await ListWaitingForAll(hungNodes);

        Assert.Equal(hungNodes + 1, _pages);
    }

    [Fact]
    public async Task A_listing_that_waits_for_all_makes_no_more_attempts_than_any_other_call()
    {
        await Assert.ThrowsAsync<KvUnavailableException>(() => ListWaitingForAll(hungNodes: 3));

        Assert.Equal(3, _pages);
    }

    private static Reply Page(bool isLast, string header) =>
        Reply.Of(200, $$"""{"entries":[],"deleted":0,"next":{{(isLast ? "null" : "\"p\"")}}}""", header);

    /// <summary>A deletion lists as an export does, if the nodes refuse its method.</summary>
    private async Task ListWaitingForAll(int hungNodes)
    {
        _script = request =>
        {
            if (!request.Line.Contains("waitForAll=1"))
                return Reply.Problem(405, "method-not-allowed");
            var hangs = ++_pages <= hungNodes;
            _time.Advance(TimeSpan.FromSeconds(hangs ? 7 : 5));
            return hangs ? Reply.Silence : Page(isLast: true, LeftOut);
        };
        var options = Clients.OptionsFor(_nodes);
        options.TimeProvider = _time;
        options.Timeout = TimeSpan.FromSeconds(3);
        options.AttemptTimeout = options.Timeout / 3;
        using var kv = new KvClient(options);
        await kv.DeletePrefixAsync("p").WaitAsync(Clients.Patience);
    }
}
