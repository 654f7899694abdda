using System.Text.Json.Nodes;
using Akka.Kv.Client.Tests.Scripted.Sharing;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>What a request that has timed out does to the size of later ones. An attempt has 5 s.</summary>
public sealed class BatchCutTests : IDisposable
{
    private readonly Gateway _node = new();
    private readonly HttpClient _http;
    private readonly KvClient _kv;

    public BatchCutTests()
    {
        _http = new(_node);
        _kv = new(new KvClientOptions { TimeProvider = _node.Time }.WithNodes("http://a.test"), _http);
    }

    [Theory]
    [InlineData("a tiny batch", 30, 1, 2.1)]
    [InlineData("one large value", 1, 100_000, 2.1)]
    [InlineData("a quick failure", 40, 1000, 2)]
    public async Task A_failure_that_is_not_due_to_size_cuts_nothing(string name, int puts, int size, double seconds)
    {
        _node.FailsAfter = TimeSpan.FromSeconds(seconds);
        _node.Fails = (number, _) => number == 1;
        Assert.Equal((1, puts), await Run(Puts(puts, size)));

        Assert.Equal((name, (1, 0)), (name, await Run(Puts(100, 1000))));
    }

    [Fact]
    public async Task A_timeout_cuts_nothing_in_its_own_batch()
    {
        _node.Fails = (number, _) => number == 1;

        Assert.Equal((8, 256), await Run(Puts(8 * 256, 100)));
    }

    [Fact]
    public async Task A_timeout_costs_later_batches_only_a_few_requests()
    {
        _node.Fails = (number, _) => number == 1;
        await Run(Puts(40, 1000));

        var (requests, failed) = await Run(Puts(900, 1000));

        Assert.InRange(requests, 4 + 1, 4 + 8);
        Assert.Equal(0, failed);
        Assert.Equal((4, 0), await Run(Puts(900, 1000)));
    }

    [Fact]
    public async Task An_outage_multiplies_no_batchs_requests_and_leaves_only_a_short_cut()
    {
        _node.Fails = (_, _) => true;
        for (var batch = 0; batch < 10; batch++)
        {
            // Four pieces may leave before the first has failed. The rest follows in one request.
            Assert.InRange((await Run(Puts(200, 1000))).Requests, 1, 4 + 1);
        }

        _node.Fails = (_, _) => false;
        Assert.InRange((await Run(Puts(900, 1000))).Requests, 4 + 1, 4 + 5 * 8);
        Assert.Equal((4, 0), await Run(Puts(900, 1000)));
    }

    [Fact]
    public async Task A_repeat_gets_through_a_slow_link_whatever_small_batches_come_between()
    {
        _node.Fails = (_, size) => size > 100_000;
        var puts = Puts(50, 4000);
        Assert.Equal((1, 50), await Run(puts));
        Assert.Equal((1, 0), await Run([.. puts.Select(put => KvOperation.Get(put.Key))]));
        Assert.Equal((1, 0), await Run(Puts(2, 1)));
        Assert.Equal((0, 0), await Run([]));

        Assert.Equal(0, (await Run(puts)).Failed);
    }

    public void Dispose()
    {
        _kv.Dispose();
        _http.Dispose();
        _node.Dispose();
    }

    private static KvOperation[] Puts(int count, int size) =>
        [.. Enumerable.Range(0, count).Select(index => KvOperation.Put($"k{index}", new byte[size]))];

    private async Task<(int Requests, int Failed)> Run(KvOperation[] operations)
    {
        var before = _node.Requests;
        var results = await _kv.BatchAsync(operations).WaitAsync(Clients.Patience);
        return (_node.Requests - before, results.Count(result => result.Error is not null));
    }

    /// <summary>Serves a batch at once, or gives up on it late.</summary>
    private sealed class Gateway : HttpMessageHandler
    {
        private int _requests;

        public FakeTimeProvider Time { get; } = new();

        /// <summary>Gets a request's number, from 1, and its bytes.</summary>
        public Func<int, long, bool> Fails { get; set; } = (_, _) => false;

        public TimeSpan FailsAfter { get; set; } = TimeSpan.FromSeconds(2.1);

        public int Requests => Volatile.Read(ref _requests);

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Content?.Headers.ContentLength is not { } size)
                return new();
            var batch = await HeldRequest.Of(request, cancellationToken);
            if (Fails(Interlocked.Increment(ref _requests), size))
            {
                Time.Advance(FailsAfter);
                batch.Answer(504, new StringContent("Gateway Timeout"), "text/plain");
            }
            else
            {
                var results = new JsonArray([.. batch.Operations.Select((_, index) => batch.Success(index))]);
                batch.Answer(200, new StringContent($$"""{"results":{{results}}}"""), "application/json");
            }

            return await batch.Response;
        }
    }
}
