using System.Collections.Concurrent;
using System.Net;
using System.Web;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The test answers each request, and moves the time. A call has 15 s, and an attempt 5 s.</summary>
public sealed class FullLinkTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly HeldRequests _node = new();
    private readonly HttpClient _http;
    private KvClient _kv;

    public FullLinkTests()
    {
        _http = new(_node);
        _kv = Connect("http://a.test");
    }

    [Theory]
    [InlineData(10_000)]
    [InlineData(1)]
    public async Task A_write_outlasts_its_timeout_behind_uploads_that_are_confirmed(int size)
    {
        var ahead = await Upload(count: 5);
        var last = await Put("last", size);

        foreach (var upload in ahead)
            await Confirm(upload, after: 4);

        await Confirm(last, after: 4);
    }

    [Fact]
    public async Task A_read_is_repeated_since_its_call_does_not_count_the_wait()
    {
        var ahead = await Upload(count: 5);
        var get = _kv.GetAsync("k");
        var first = await _node.Next("k");
        foreach (var upload in ahead)
            await Confirm(upload, after: 4);

        Assert.Equal(5, SecondsUntilGivenUp(first));

        await Eventually.Holds(() => _node.Has("k") || TickAndGoOn(), "the repeat");
        (await _node.Next("k")).Answer();
        Assert.NotNull(await get.WaitAsync(Clients.Patience));

        bool TickAndGoOn()
        {
            Pass(0.01);
            return false;
        }
    }

    [Fact]
    public async Task Uploads_that_are_sent_later_give_a_hung_one_no_time()
    {
        var ahead = await Put("ahead", 10_000);
        var hung = await Put("hung", 10_000);
        await Confirm(ahead, after: 1);
        foreach (var index in Enumerable.Range(0, 3))
            await Confirm(await Put($"later{index}", 10_000), after: 1);

        Assert.Equal(2, SecondsUntilGivenUp(hung.Request));
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => hung.Call.WaitAsync(Clients.Patience));
    }

    /// <summary>As after a balancer's failover. The first upload earns the credit for three at once.</summary>
    [Fact]
    public async Task Silent_uploads_are_given_up_after_one_attempt_timeout_although_their_URL_answers_others()
    {
        await Confirm(await Put("credit", 100_000), after: 0);
        var uploads = await Upload(count: 3, size: 100_000);

        await Confirm(await Put("small", 1), after: 3);

        Assert.Equal(2, SecondsUntilGivenUp(uploads[0].Request));
    }

    [Fact]
    public async Task A_small_write_outlasts_its_attempt_timeout_behind_small_ones_that_are_confirmed()
    {
        // With one URL, bodies of this size are no uploads.
        _kv.Dispose();
        _kv = Connect("http://a.test", "http://b.test");
        var writes = await Upload(count: 3, size: 2000);

        foreach (var write in writes)
            await Confirm(write, after: 4);
    }

    [Fact]
    public async Task Hung_uploads_leave_the_window_once_a_later_one_is_confirmed()
    {
        await Confirm(await Put("credit", 200_000), after: 0);
        await Upload(count: 3, size: 100_000);
        await Confirm(await Put("later", 100_000), after: 0);

        // The credit lapses, and the hung uploads are more than the floor.
        Pass(3);

        await Confirm(await Put("next", 100_000), after: 0);
    }

    [Fact]
    public async Task Reads_give_no_time_to_writes_that_wait_behind_hung_uploads()
    {
        var puts = Enumerable.Range(0, 40).Select(index => _kv.PutAsync($"hung{index}", new byte[200_000])).ToList();

        for (var second = 0; second < 16; second++)
            await Confirm(new(_kv.GetAsync("k"), await _node.Next("k")), after: 1);

        await Assert.ThrowsAsync<KvUnavailableException>(() => puts[^1].WaitAsync(Clients.Patience));
    }

    [Fact]
    public async Task A_write_outlasts_its_timeout_behind_an_upload_that_waits_for_reads()
    {
        _kv.Dispose();
        var options = new KvClientOptions { TimeProvider = _time, MaxRequestsPerNode = 1 };
        _kv = new(options.WithNodes("http://a.test"), _http);
        List<Task> calls = [.. Enumerable.Range(0, 5).Select(index => _kv.GetAsync($"{index}"))];
        calls.AddRange(Enumerable.Range(5, 2).Select(index => _kv.PutAsync($"{index}", new byte[200_000])));

        foreach (var (index, call) in calls.Index())
            await Confirm(new(call, await _node.Next($"{index}")), after: 4);
    }

    public void Dispose()
    {
        _kv.Dispose();
        _http.Dispose();
        _node.Dispose();
    }

    private KvClient Connect(params string[] urls) =>
        new(new KvClientOptions { TimeProvider = _time }.WithNodes(urls), _http);

    private async Task<Write> Put(string key, int size) =>
        new(_kv.PutAsync(key, new byte[size]), await _node.Next(key));

    private async Task<List<Write>> Upload(int count, int size = 10_000)
    {
        var uploads = new List<Write>();
        foreach (var index in Enumerable.Range(0, count))
            uploads.Add(await Put($"upload{index}", size));
        return uploads;
    }

    private Task Confirm(Write write, int after)
    {
        Pass(after);
        write.Request.Answer();
        return write.Call.WaitAsync(Clients.Patience);
    }

    private void Pass(double seconds) => _time.Advance(TimeSpan.FromSeconds(seconds));

    private double SecondsUntilGivenUp(Held request)
    {
        var began = _time.GetTimestamp();
        for (var step = 0; step < 100 && !request.GivenUp.IsCancellationRequested; step++)
            Pass(0.5);
        return _time.GetElapsedTime(began).TotalSeconds;
    }

    private sealed record Write(Task Call, Held Request);

    private sealed record Held(Action Answer, CancellationToken GivenUp);

    private sealed class HeldRequests : HttpMessageHandler
    {
        private readonly ConcurrentDictionary<string, Held> _byKey = new(StringComparer.Ordinal);

        public bool Has(string key) => _byKey.ContainsKey(key);

        public async Task<Held> Next(string key)
        {
            await Eventually.Holds(() => Has(key), $"a request for {key}");
            Assert.True(_byKey.TryRemove(key, out var held));
            return held;
        }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Content is { } content)
                await content.CopyToAsync(Stream.Null, cancellationToken);
            var answered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            if (HttpUtility.ParseQueryString(request.RequestUri!.Query)["id"] is { } key)
                _byKey[key] = new(answered.SetResult, cancellationToken);
            else
                answered.SetResult();
            await answered.Task.WaitAsync(cancellationToken);
            var status = request.Method == HttpMethod.Put ? HttpStatusCode.Created : HttpStatusCode.OK;
            return new(status) { Headers = { ETag = new("\"0000000000000001\"") } };
        }
    }
}
