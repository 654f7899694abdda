namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>Time stands still unless a test moves it. The clients' contract has real slow links.</summary>
public sealed class UploadTests
{
    private static readonly byte[] Large = new byte[100_000];

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task Reads_and_small_writes_pass_the_large_writes_that_wait_for_the_link()
    {
        using var node = new ScriptedNode(request => request.Body.Length == Large.Length ? Reply.Silence
            : request.Body.Length > 0 ? Reply.Created(1) : Reply.NotFound);
        using var kv = ClientOf(node);
        _ = Burst(kv);
        await Eventually.Holds(() => node.Requests.Count >= 2, "the first uploads");

        Assert.Null(await kv.GetAsync("k").WaitAsync(Clients.Patience));
        await kv.PutAsync("k", "small").WaitAsync(Clients.Patience);

        Assert.Equal(4, node.Requests.Count);
    }

    [Theory]
    [InlineData(0, 5)]
    [InlineData(1300, 5)]
    [InlineData(2100, 2)]
    public async Task Uploads_that_are_confirmed_in_time_make_room_for_more(int roundTrip, int next)
    {
        using var answers = new ManualResetEventSlim();
        using var node = new ScriptedNode(request => request.Body.Length == 0 ? Reply.NotFound
            : request.Index < 2 && answers.Wait(Clients.Patience) ? Reply.Created(1) : Reply.Silence);
        using var kv = ClientOf(node);
        var puts = Burst(kv);
        await Eventually.Holds(() => node.Requests.Count == 2, "the first uploads");

        _time.Advance(TimeSpan.FromMilliseconds(roundTrip));
        answers.Set();

        await Task.WhenAll(puts[..2]).WaitAsync(Clients.Patience);
        await Eventually.Holds(() => node.Requests.Count >= 2 + next, "the next uploads");
        await kv.GetAsync("k").WaitAsync(Clients.Patience);
        Assert.Equal(2 + next + 1, node.Requests.Count);
    }

    [Fact]
    public async Task An_upload_that_was_overtaken_still_makes_room_when_it_is_confirmed()
    {
        using var firstAnswer = new ManualResetEventSlim();
        using var node = new ScriptedNode(request => request.Index > 1 ? Reply.Silence
            : request.Index == 1 || firstAnswer.Wait(Clients.Patience) ? Reply.Created(1) : Reply.Silence);
        using var kv = ClientOf(node);
        _ = kv.PutAsync("first", Large);
        await Eventually.Holds(() => node.Requests.Count == 1, "the first upload");
        await kv.PutAsync("second", Large).WaitAsync(Clients.Patience);
        _ = Burst(kv);
        await Eventually.Holds(() => node.Requests.Count == 2 + 3, "the uploads after one confirmation");

        firstAnswer.Set();

        await Eventually.Holds(() => node.Requests.Count == 2 + 5, "the uploads after both confirmations");
    }

    /// <summary>The renewal's share is 2.75 s, and its answer takes 4 s.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_renewal_waits_longer_only_for_uploads_that_are_ahead_of_it(bool isUploadAhead)
    {
        using ManualResetEventSlim uploaded = new(), renewed = new();
        using var node = new ScriptedNode(request =>
            request.Line.StartsWith("GET", StringComparison.Ordinal) ? Reply.NotFound
            : request.Body.Length == Large.Length ? After(uploaded)
            : request.Headers.ContainsKey("If-Match") ? After(renewed)
            : Reply.Created(1));
        var handler = new RenewalSpy();
        using var http = new HttpClient(handler);
        using var kv = new KvClient(OptionsFor(node), http);
        var lease = await kv.AcquireLeaseAsync("lock");
        _time.Advance(TimeSpan.FromSeconds(3));
        var put = isUploadAhead ? kv.PutAsync("large", Large) : null;
        _time.Advance(TimeSpan.FromSeconds(0.75));
        var renewal = await handler.First.Task.WaitAsync(Clients.Patience);

        _time.Advance(TimeSpan.FromSeconds(2));
        uploaded.Set();
        await (put ?? kv.PutAsync("large", Large)).WaitAsync(Clients.Patience);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.Equal(!isUploadAhead, renewal.IsCancellationRequested);
        renewed.Set();
        if (isUploadAhead)
            await Eventually.Holds(() => lease.Remaining >= TimeSpan.FromSeconds(8), "the renewal");

        static Reply After(ManualResetEventSlim due) => due.Wait(Clients.Patience) ? Reply.Created(2) : Reply.Silence;
    }

    private static Task<KvVersion>[] Burst(KvClient kv) =>
        [.. Enumerable.Range(0, 100).Select(index => kv.PutAsync($"large/{index}", Large))];

    private KvClientOptions OptionsFor(ScriptedNode node) =>
        new KvClientOptions { TimeProvider = _time }.WithNodes([node.Url]);

    private KvClient ClientOf(ScriptedNode node) => new(OptionsFor(node));

    private sealed class RenewalSpy() : DelegatingHandler(new SocketsHttpHandler())
    {
        /// <summary>The token that ends the first attempt to renew.</summary>
        public TaskCompletionSource<CancellationToken> First { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Headers.Contains("If-Match"))
                First.TrySetResult(cancellationToken);
            return base.SendAsync(request, cancellationToken);
        }
    }
}
