namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The first three of five nodes fall silent together, under a client that has been using them.</summary>
public sealed class SilentZoneTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly ScriptedNode[] _nodes;
    private readonly KvClientOptions _options;
    private volatile bool _isSilent;

    public SilentZoneTests()
    {
        _nodes = [.. Enumerable.Range(0, 5).Select(node => new ScriptedNode(request => Answer(node, request)))];
        _options = Clients.OptionsFor(_nodes);
        _options.TimeProvider = _time;
    }

    private int Unanswered => _nodes[..3].Sum(node => node.Requests.Count(sent => sent.Line.Contains("id=late")));

    public void Dispose() => Array.ForEach(_nodes, node => node.Dispose());

    [Fact]
    public async Task A_read_waits_for_only_one_of_them()
    {
        using var kv = await ClientAboutToAskTheFirst();
        var read = kv.GetTextAsync("late");

        await TimeOut();

        Assert.Equal("v", await read.WaitAsync(Clients.Patience));
        Assert.Equal(1, Unanswered);
    }

    [Fact]
    public async Task Only_one_write_is_left_with_an_unknown_outcome()
    {
        using var kv = await ClientAboutToAskTheFirst();
        var write = kv.PutAsync("late", "v");

        await TimeOut();

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => write);
        for (var turn = 0; turn < _nodes.Length; turn++)
            await kv.PutAsync("late", "v").WaitAsync(Clients.Patience);
        Assert.Equal(1, Unanswered);
    }

    private async Task<KvClient> ClientAboutToAskTheFirst()
    {
        var kv = new KvClient(_options);
        while (_nodes[^1].Requests.Count == 0)
            await kv.GetAsync("early");
        _isSilent = true;
        Array.ForEach(_nodes[..3], node => node.Readiness = Reply.Silence);
        return kv;
    }

    private async Task TimeOut()
    {
        await Eventually.Holds(() => Unanswered == 1, "the request");
        _time.Advance(_options.AttemptTimeout);
    }

    private Reply Answer(int node, Received request) => _isSilent && node < 3 ? Reply.Silence
        : request.Line.StartsWith("PUT", StringComparison.Ordinal) ? Reply.Created(1)
        : Reply.Value("v", 1);
}
