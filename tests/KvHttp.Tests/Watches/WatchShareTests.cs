using KvHttp.Tests.Access;
using KvMessages.Sampling;

namespace KvHttp.Tests.Watches;

/// <summary>The node has room for four watches. The reader leaks them, and the other client needs some.</summary>
public sealed class WatchShareTests : IAsyncLifetime
{
    private const string Stream = "/v0/watch?prefix=a/";
    private const string OtherStream = "/v0/watch?prefix=b/";

    private readonly List<RawClient> _clients = [];
    private Listener _listener = null!;

    private IOpenWatches Watches => _listener.Node.Traffic.Load.Watches!;

    public async Task InitializeAsync()
    {
        var settings = new FakeAccess().Settings with { MaxWatches = 4, WatchHeartbeat = TimeSpan.FromHours(1) };
        _listener = await Listener.StartAsync(settings);
        _listener.Front.Answer =
            request => request is WatchKey ? null : new ScriptedRange([new WatchEvent[] { new WatchSynced("T") }]);
    }

    public async Task DisposeAsync()
    {
        _clients.ForEach(client => client.Dispose());
        await _listener.DisposeAsync();
    }

    [Fact]
    public async Task A_client_with_far_more_watches_gives_up_its_newest_until_the_shares_are_close()
    {
        await FillAsync(Stream);
        Assert.Equal(new FullLimit(4, "reader", 4), Watches.Full);

        var refusal = await OpenAsync("reader", Stream);
        int[] others = [await StatusAsync("other", OtherStream), await StatusAsync("other", OtherStream)];

        Assert.Contains("limit of 4 open watches (kv.watch.max-open)", refusal.Text);
        Assert.DoesNotContain("reader", refusal.Text);
        Assert.Equal([200, 503], others);
        Assert.Matches("event: end\ndata: .*503.*has far more of them", await _clients[3].ReadToEndAsync());
        Assert.Equal(
            [("reader", 3), ("other", 1)],
            Ranking.Merge([Watches.ByClient()]).Rows.Select(row => (row.Name.Kind, (int)row.Counts.Reads)));
        Assert.Contains("The largest client is reader, with 4.", Assert.Single(_listener.Log.Lines));
    }

    [Fact]
    public async Task A_long_poll_that_gives_way_gets_503_and_frees_its_watch()
    {
        await FillAsync(Stream, upTo: 3);
        var poll = await SendAsync("reader", "/v0/watch?id=a/1&seen=none");
        await Eventually.Holds(() => _listener.Front.Requests.Any(one => one is WatchKey), "the poll is open");

        Assert.Equal(200, await StatusAsync("other", OtherStream));

        Assert.Equal(503, (await poll.ReadAsync()).Status);
        await Eventually.Holds(() => _listener.Front.Cancelled.Any(one => one is WatchKey), "the poll is cancelled");
    }

    [Fact]
    public async Task A_stream_whose_client_does_not_read_gives_way_too()
    {
        await FillAsync(Stream, upTo: 3);
        var usual = _listener.Front.Answer;
        WatchEvent[] large = [new WatchPut(ScriptedRange.Entry("a/1", new string('v', 1 << 20)))];
        _listener.Front.Answer = _ => new ScriptedRange(Enumerable.Repeat(large, int.MaxValue));
        await OpenAsync("reader", Stream);
        _listener.Front.Answer = usual;

        Assert.Equal(200, await StatusAsync("other", OtherStream));

        await Eventually.Holds(() => !_listener.Front.Cancelled.IsEmpty, "the stream is cancelled", Eventually.Soon);
        Assert.Same(_listener.Front.Requests.ElementAt(3), Assert.Single(_listener.Front.Cancelled));
    }

    [Fact]
    public async Task A_follower_is_passed_over_although_it_is_the_newest()
    {
        await FillAsync(Stream, upTo: 3);
        await FillAsync(Stream + "&backup=1");

        Assert.Equal(200, await StatusAsync("other", OtherStream));

        await Eventually.Holds(() => !_listener.Front.Cancelled.IsEmpty, "a stream is cancelled");
        Assert.Same(_listener.Front.Requests.ElementAt(2), Assert.Single(_listener.Front.Cancelled));
    }

    [Fact]
    public async Task Followers_keep_their_streams_even_if_they_hold_all()
    {
        await FillAsync(Stream + "&backup=1");

        Assert.Equal(503, await StatusAsync("other", OtherStream));
        Assert.Equal(new FullLimit(4, "reader", 4), Watches.Full);
    }

    [Fact]
    public async Task A_watch_that_ends_leaves_room()
    {
        await FillAsync(Stream);

        _clients[0].Dispose();

        await Eventually.Holds(() => Watches.Full is null, "the node has room");
        Assert.Equal(200, await StatusAsync("reader", Stream));
    }

    private async Task FillAsync(string target, int upTo = 4)
    {
        while (_clients.Count < upTo)
            Assert.Equal(200, await StatusAsync("reader", target));
    }

    private async Task<int> StatusAsync(string caller, string target) => (await OpenAsync(caller, target)).Status;

    private async Task<RawResponse> OpenAsync(string caller, string target) =>
        await (await SendAsync(caller, target)).ReadAsync();

    private async Task<RawClient> SendAsync(string caller, string target)
    {
        var client = await _listener.ConnectAsync();
        _clients.Add(client);
        await client.SendAsync(Listener.Request("GET", target, null, FakeAccess.As(caller)));
        return client;
    }
}
