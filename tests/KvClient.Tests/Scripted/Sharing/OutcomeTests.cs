using System.Text.Json.Nodes;

namespace Akka.Kv.Client.Tests.Scripted.Sharing;

/// <summary>What becomes of the calls for the keys a, b and c, which share a request.</summary>
public sealed class OutcomeTests : IDisposable
{
    private static readonly string[] Keys = ["a", "b", "c"];

    private readonly HeldNodes _nodes = new();
    private readonly KvClient _kv;

    public OutcomeTests() => _kv = _nodes.Connect();

    public void Dispose()
    {
        _kv.Dispose();
        _nodes.Dispose();
    }

    [Fact]
    public async Task Each_get_has_its_own_result_however_the_lines_are_ordered_and_split()
    {
        var (gets, batch) = await Share(key => _kv.GetAsync(key));
        var expiring = batch.Success(0);
        (expiring["index"], expiring["expiresAt"]) = (0, 1_000);

        await batch.Send(2, batch.Problem(2, 404, "not-found"));
        await batch.SendText(expiring.ToJsonString()[..20]);
        Assert.Null(await gets[2]);
        await batch.SendText(expiring.ToJsonString()[20..] + "\n");

        var entry = (await gets[0])!;
        Assert.Equal(("a", "a", new KvVersion(7)), (entry.Key, entry.AsText(), entry.Version));
        Assert.Equal(DateTimeOffset.FromUnixTimeSeconds(1), entry.ExpiresAt);
        Assert.False(gets[1].IsCompleted);
        Assert.Null(batch.Header("Kv-Not-After"));
    }

    [Fact]
    public async Task A_node_that_does_not_stream_gives_the_same_results()
    {
        var (gets, batch) = await Share(key => _kv.GetTextAsync(key));
        var results = new JsonArray(batch.Success(0), batch.Problem(1, 404, "not-found"), batch.Success(2));

        batch.Answer(200, new StringContent($$"""{"results":{{results}}}"""), "application/json");

        Assert.Equal<IEnumerable<string?>>(["a", null, "c"], await Task.WhenAll(gets));
    }

    [Fact]
    public async Task Only_a_write_that_was_not_applied_is_repeated()
    {
        var (puts, batch) = await Share(Put);

        await batch.Send(0, batch.Problem(0, 504, "not-enough-replicas", "unknown"));
        await batch.Send(1, batch.Problem(1, 504, "not-enough-replicas", "not-applied"));
        await batch.Send(2);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => puts[0]);
        Assert.Equal(new KvVersion(7), await puts[2]);
        Assert.Equal(["b"], await ServeRepeats(1));
        Assert.Equal(new KvVersion(1), await puts[1]);
    }

    [Theory]
    [InlineData(403, "forbidden")]
    [InlineData(400, "bad-batch")]
    [InlineData(413, "batch-too-large")]
    [InlineData(405, null)]
    public async Task After_a_refusal_of_the_whole_request_each_call_gets_its_own_answer(int status, string? problem)
    {
        var (puts, batch) = await Share(Put);

        if (problem is null)
            batch.Answer(status, new StringContent("<html>"), "text/html");
        else
            batch.Refuse(status, problem);

        var alone = await _nodes.Next(3);
        alone["b"].Refuse(403, "forbidden");
        await Task.WhenAll(alone["a"].Succeed(), alone["c"].Succeed());
        await Assert.ThrowsAsync<KvRefusedException>(() => puts[1]);
        await Task.WhenAll(puts[0], puts[2]);
    }

    [Fact]
    public async Task A_busy_node_gets_its_pause_before_the_calls_are_repeated()
    {
        var (puts, batch) = await Share(Put);
        var refusedAt = _nodes.Time.GetTimestamp();

        batch.Refuse(503, "unavailable", retryAfter: TimeSpan.FromSeconds(1));

        await AdvanceUntil(() => _nodes.HasRequest);
        Assert.True(_nodes.Time.GetElapsedTime(refusedAt) >= TimeSpan.FromSeconds(1));
        Assert.Equal(Keys, await ServeRepeats(3));
        await Task.WhenAll(puts);
    }

    [Theory]
    [InlineData(413, "results-too-large")]
    [InlineData(503, "unavailable")]
    public async Task A_get_for_which_the_batch_had_no_room_goes_alone_at_once(int status, string problem)
    {
        var (gets, batch) = await Share(key => _kv.GetTextAsync(key));

        await batch.Send(1, batch.Problem(1, status, problem));

        await (await _nodes.Next()).Succeed();
        Assert.Equal("alone", await gets[1]);
    }

    [Fact]
    public async Task Writes_expire_with_their_attempt_by_the_ring_s_time()
    {
        var began = _nodes.Time.GetUtcNow().ToUnixTimeMilliseconds();
        var (puts, batch) = await Share(Put);
        batch.RingTime = began + 60_000;
        await batch.Send(0, batch.Problem(0, 503, "unavailable", "not-applied"));
        await (await _nodes.Next()).Succeed();
        await puts[0];

        var (_, next) = await Share(Put);

        Assert.Equal($"{began + 5_000}", batch.Header("Kv-Not-After"));
        Assert.Equal($"{began + 65_000}", next.Header("Kv-Not-After"));
    }

    [Theory]
    [InlineData("break")]
    [InlineData("end")]
    [InlineData("""{"index":1,"key":"b","status":201,"version":"0000000000000007"}""")]
    [InlineData("""{"index":1,"key":"c","status":201,"version":"0000000000000007"}""" + "\n")]
    [InlineData("""{"index":3,"key":"b","status":201,"version":"0000000000000007"}""" + "\n")]
    [InlineData("<html>\n")]
    public async Task When_the_stream_fails_only_the_writes_without_a_result_are_unknown(string fault)
    {
        var (puts, batch) = await Share(Put);
        await batch.Send(0);
        await puts[0];

        if (fault is not ("break" or "end"))
            await batch.SendText(fault);
        batch.End(fault is "break" ? new IOException("reset") : null);

        foreach (var put in puts[1..])
            await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => put);
        Assert.False(_nodes.HasRequest);
    }

    [Fact]
    public async Task When_the_stream_breaks_the_gets_without_a_result_are_repeated()
    {
        var (gets, batch) = await Share(key => _kv.GetTextAsync(key));
        await batch.Send(1);
        await gets[1];

        batch.End(new IOException("reset"));

        Assert.Equal(["a", "c"], await ServeRepeats(2));
        Assert.Equal<IEnumerable<string?>>(["alone", "b", "alone"], await Task.WhenAll(gets));
    }

    [Fact]
    public async Task Writes_whose_request_never_left_are_repeated()
    {
        _nodes.RefusesConnections = true;
        var lone = await _nodes.Occupy(Put);
        var puts = Array.ConvertAll(Keys, Put);

        await Task.WhenAll(lone.Select(request => request.Succeed()));

        Assert.Equal(Keys, await ServeRepeats(3));
        await Task.WhenAll(puts);
    }

    [Fact]
    public async Task A_hung_node_has_one_attempt_s_time()
    {
        var (puts, batch) = await Share(Put);

        _nodes.Time.Advance(TimeSpan.FromMilliseconds(4_999));
        Assert.False(batch.Aborted.IsCancellationRequested);
        _nodes.Time.Advance(TimeSpan.FromMilliseconds(1));

        foreach (var put in puts)
            Assert.Contains("within 5 s", (await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => put)).Message);
    }

    [Fact]
    public async Task Gets_move_on_from_a_hung_node()
    {
        using var kv = _nodes.Connect("http://a.test,http://b.test;AutoBatch=true");
        var (gets, batch) = await Share(key => kv.GetTextAsync(key));

        _nodes.Time.Advance(TimeSpan.FromSeconds(5));

        foreach (var repeat in (await _nodes.Next(3)).Values)
        {
            Assert.NotEqual(batch.Url.Host, repeat.Url.Host);
            await repeat.Succeed();
        }

        Assert.All(await Task.WhenAll(gets), value => Assert.Equal("alone", value));
    }

    [Fact]
    public async Task A_cancelled_call_ends_at_once_and_the_others_go_on()
    {
        using var cancel = new CancellationTokenSource();
        var (puts, batch) = await Share(key => _kv.PutAsync(key, "v", null, key is "a" ? cancel.Token : default));

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => puts[0]);
        await batch.Succeed();
        await Task.WhenAll(puts[1..]);
        Assert.False(_nodes.HasRequest);
    }

    [Fact]
    public async Task A_request_is_aborted_when_all_its_calls_are_cancelled()
    {
        using var cancel = new CancellationTokenSource();
        var (_, batch) = await Share(key => _kv.GetAsync(key, cancel.Token));

        await cancel.CancelAsync();

        await batch.Aborted.Cancelled();
    }

    private Task<KvVersion> Put(string key) => _kv.PutAsync(key, "v");

    /// <summary>No time passes, and the calls that took the permits have ended.</summary>
    private async Task<(Task<T>[] Calls, HeldRequest Batch)> Share<T>(Func<string, Task<T>> call)
    {
        List<Task> early = [];
        var lone = await _nodes.Occupy(key =>
        {
            early.Add(call(key));
            return early[^1];
        });
        var calls = Array.ConvertAll(Keys, key => call(key).WaitAsync(Clients.Patience));
        await Task.WhenAll(lone.Select(request => request.Succeed()));
        await Task.WhenAll(early);
        var batch = await _nodes.Next();
        Assert.Equal("[a b c]", batch.Keys);
        return (calls, batch);
    }

    /// <returns>The keys, in order.</returns>
    private async Task<IEnumerable<string>> ServeRepeats(int count)
    {
        List<string> keys = [];
        while (keys.Count < count)
        {
            await AdvanceUntil(() => _nodes.HasRequest);
            var repeat = await _nodes.Next();
            keys.Add(repeat.Keys);
            await repeat.Succeed();
        }

        return keys.Order();
    }

    /// <summary>Lets the pauses before repeats pass.</summary>
    private Task AdvanceUntil(Func<bool> condition) => Eventually.Holds(
        () =>
        {
            if (!condition())
                _nodes.Time.Advance(TimeSpan.FromMilliseconds(20));
            return condition();
        },
        "a repeat");
}
