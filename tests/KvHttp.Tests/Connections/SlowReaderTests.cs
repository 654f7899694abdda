using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Connections;

/// <summary>A reader has the time that the minimum rate allows for its answer, and not just the grace period.</summary>
public sealed class SlowReaderTests
{
    private static readonly HttpSettings Brief =
        Listener.Settings with { MinDataRateGrace = TimeSpan.FromMilliseconds(1001) };

    private static readonly string Value = new('v', 1 << 20);

    [Fact]
    public async Task Every_answer_survives_a_pause_that_the_rate_allows()
    {
        await using var listener = await StartAsync(Brief);
        var gets = Batch.Gets(1).Replace('\'', '"');
        string[] requests =
        [
            .. from version in new[] { "1.1", "1.0" }
            from start in new[] { "GET /v0/entities?start=a", "GET /v0/entity?id=k0", "POST /v0/batch" }
            let body = start.StartsWith("POST", StringComparison.Ordinal) ? gets : ""
            select $"{start} HTTP/{version}\r\nHost: localhost\r\nConnection: close\r\n{Batch.Json}\r\n"
                + $"Accept: application/x-ndjson\r\nContent-Length: {body.Length}\r\n\r\n{body}",
        ];
        var readers = await Task.WhenAll(requests.Select(async request =>
        {
            var reader = await listener.ConnectAsync();
            await reader.SendAsync(request);
            return reader;
        }));

        for (var i = 0; i < 3; i++)
            await OutwaitGraceAsync(listener);

        foreach (var (request, reader) in requests.Zip(readers))
        {
            using (reader)
                Assert.True((await reader.ReadToEndAsync()).Length > Value.Length, $"cut off: {request}");
        }
    }

    [Fact]
    public async Task A_range_is_cut_off_below_the_rate_long_before_its_idle_timeout()
    {
        await using var listener = await Listener.StartAsync(
            Brief with { MinDataRate = 100 << 20, RangeIdleTimeout = TimeSpan.FromHours(1) });
        var range = new ScriptedRange(Enumerable.Repeat(new[] { ScriptedRange.Entry("k", Value) }, 100));
        listener.Front.Answer = _ => range;
        using var reader = await listener.ConnectAsync();

        await reader.SendAsync(Listener.Request("GET", "/v0/entities?start=a"));

        await range.Ended.Task.WaitAsync(Eventually.Patience);
        Assert.InRange(range.Asked, 0, 50);
    }

    private static async Task<Listener> StartAsync(HttpSettings settings)
    {
        var listener = await Listener.StartAsync(settings);
        Assert.Equal(201, (await listener.SendAsync("PUT", "/v0/entity?id=k0", Value)).Status);
        var store = listener.Front.Answer;
        listener.Front.Answer = request => request is RangeEntities
            ? new RangeChunk([ScriptedRange.Entry("k", Value)], IsLast: true, ActorRefs.Nobody, 3, 3)
            : store(request);
        return listener;
    }

    /// <summary>Kestrel has a clock of its own. It refuses a stalled upload when a grace period has passed.</summary>
    private static async Task OutwaitGraceAsync(Listener listener)
    {
        using var upload = await listener.ConnectAsync();
        await upload.SendAsync("PUT /v0/entity?id=u HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\nv");
        Assert.Equal(408, (await upload.ReadAsync()).Status);
    }
}
