using System.Text.Json;
using KvHttp.Tests.Access;
using KvHttp.Tests.Batches;
using KvMessages.Admin;
using KvMessages.Sampling;
using Microsoft.Extensions.Logging;

namespace KvHttp.Tests.Requests;

/// <summary>Time passes only where a test says so.</summary>
public sealed class SlowRequestTests
{
    private const string Traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private static readonly IReplicaNode[] Nodes = [new Replica("a:1"), new Replica("b:1"), new Replica("c:1")];

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task A_record_says_who_asked_for_what_and_where_the_time_went_but_holds_no_value()
    {
        await using var listener = await StartAsync(new FakeAccess().Settings);
        Delay(listener, 860, busyKey: 200, replicas: 600);

        await listener.SendAsync(
            "PUT", "/v0/entity?id=a%2F1", "secret", FakeAccess.As("writer"), $"traceparent: {Traceparent}");

        var record = Assert.Single(await RecordsAsync(listener));
        Assert.Equal(
            $$"""
            {"at":{{_time.GetUtcNow().ToUnixTimeMilliseconds()}},"tookMs":860,"address":"127.0.0.1","operation":"put",
            "bytes":6,"steps":{"admissionMs":0,"bodyMs":0,"busyKeyMs":200,"replicasMs":600,"otherMs":60},
            "awaited":["c:1"],"node":"a:1","apiKey":"writer","key":"a/1","status":201,"traceparent":"{{Traceparent}}"}
            """.ReplaceLineEndings(""),
            JsonSerializer.Serialize(record, AdminJson.Default.SlowRequest));
    }

    [Theory]
    [InlineData(249, 0)]
    [InlineData(250, 1)]
    public async Task A_request_is_slow_from_the_configured_time_on(int milliseconds, int records)
    {
        await using var listener = await StartAsync();
        Delay(listener, milliseconds);

        await listener.SendAsync("GET", "/v0/entity?id=k", null, "traceparent: <script>");

        var kept = await RecordsAsync(listener);
        Assert.Equal(records, kept.Count);
        Assert.All(kept, record => Assert.Equal((404, null), (record.Status, record.Traceparent)));
    }

    [Theory]
    [InlineData("", 300, 0)]
    [InlineData("&add=1", 0, 300)]
    public async Task A_wait_for_admission_is_the_key_s_if_only_its_crowd_waits(string query, int admission, int busy)
    {
        await using var listener = await StartAsync(Listener.Settings with { MaxInFlight = 2 });
        var store = listener.Front.Answer;
        listener.Front.Answer = _ => null;
        Task<RawResponse> Send() => listener.SendAsync(query == "" ? "DELETE" : "PATCH", $"/v0/entity?id=k{query}");
        var ahead = new List<Task<RawResponse>>();
        while (ahead.Count < 2)
        {
            ahead.Add(Send());
            await Eventually.Holds(() => listener.Front.Requests.Count == ahead.Count, "the request runs");
        }

        var waiting = Send();
        await listener.WaitingAsync(1);

        _time.Advance(TimeSpan.FromMilliseconds(300));
        listener.Front.Answer = store;
        foreach (var (request, asker) in listener.Front.Requests.Zip(listener.Front.Askers).ToList())
            asker.Tell(store(request));
        await Task.WhenAll([.. ahead, waiting]);

        Assert.Single(await RecordsAsync(listener), one => one.Steps == new SlowSteps(admission, 0, busy, 0, 0));
    }

    [Theory]
    [InlineData(true, 201)]
    [InlineData(false, null)]
    public async Task A_body_that_is_late_is_the_cause_even_if_it_never_arrives(bool arrives, int? status)
    {
        await using var listener = await StartAsync();
        var slow = new TaskCompletionSource<SlowRequest>();
        listener.Node.Traffic.Slow.Added += slow.SetResult;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(
            "PUT /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n");
        await client.ReadAsync();
        // The node may note the start of its wait only after it has invited the body.
        for (var step = 0; step < 20; step++)
        {
            await listener.SendAsync("GET", "/health/live");
            _time.Advance(TimeSpan.FromMilliseconds(50));
        }

        if (arrives)
            await client.SendAsync("ab");
        else
            client.Reset();

        var record = await slow.Task.WaitAsync(Eventually.Patience);
        Assert.Equal((1000, "body", status), (record.TookMs, record.Steps.Ranked()[0].Name, record.Status));
    }

    [Theory]
    [InlineData("/v0/batch", "*/*", "batch", "k1")]
    [InlineData("/v0/batch", "application/x-ndjson", "batch", "k1")]
    [InlineData("/v0/transaction", "*/*", "transaction", "k0")]
    public async Task A_request_with_many_keys_has_one_record(string path, string type, string operation, string key)
    {
        await using var listener = await StartAsync();
        Delay(listener, 400, busyKey: 100, replicas: 50, request => request.Key.ToString() == key);

        await listener.PostAsync(Batch.Puts(2), headers: $"{Batch.Json}\r\nAccept: {type}", path: path);

        var record = Assert.Single(await RecordsAsync(listener));
        Assert.Equal(
            (operation, key, Batch.Puts(2).Length, new SlowSteps(0, 0, 100, 300, 0)),
            (record.Operation, record.Key, record.Bytes, record.Steps));
    }

    [Fact]
    public async Task A_range_counts_the_reading_of_all_its_chunks()
    {
        await using var listener = await StartAsync();
        listener.Front.Answer = _ => new ScriptedRange(Chunks());

        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", "/v0/entities?start=a"));
        await client.ReadAsync();
        await client.ReadChunksAsync();

        var record = Assert.Single(await RecordsAsync(listener));
        Assert.Equal(("range", "a", 12, 300), (record.Operation, record.Key, record.Bytes, record.Steps.ReplicasMs));

        // The script fetches each chunk while the one before it is asked for.
        IEnumerable<object> Chunks()
        {
            for (var chunk = 0; chunk < 3; chunk++)
            {
                yield return new[] { ScriptedRange.Entry($"a{chunk}", "v") };
                _time.Advance(TimeSpan.FromMilliseconds(100));
            }
        }
    }

    [Theory]
    [InlineData("/v0/entity?id=k")]
    [InlineData("/v0/keys?values=1")]
    public async Task A_client_that_reads_slowly_makes_no_request_slow(string target)
    {
        await using var listener = await StartAsync();
        var entry = ScriptedRange.Entry("k", new string('v', 6 << 20));
        listener.Front.Answer = request => request is GetEntity ? new Found(entry, 2, 3) : ScriptedRange.Of([entry]);
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", target, null, "Connection: close"));
        await client.ReadAsync(toHead: true);

        _time.Advance(TimeSpan.FromSeconds(1));
        await client.ReadToEndAsync();

        Assert.Empty(await RecordsAsync(listener));
    }

    [Fact]
    public async Task A_watch_is_not_slow()
    {
        await using var listener = await StartAsync();
        Delay(listener, 900);

        Assert.Equal(404, (await listener.SendAsync("GET", "/v0/watch?id=k&seen=0000000000000001")).Status);

        Assert.Empty(await RecordsAsync(listener));
    }

    [Fact]
    public async Task The_log_gets_one_line_for_ten_seconds_with_the_count_and_the_cause_but_no_key()
    {
        await using var listener = await StartAsync(level: LogLevel.Information);
        var slow = listener.Node.Traffic.Slow;
        SlowRequest Took(SlowSteps steps) => new(0, steps.Ranked()[0].Ms, "::1", "put", 0, steps, []) { Key = "k1" };
        string[] Lines() => [.. listener.Log.Lines.Where(line => line.Contains("Slow", StringComparison.Ordinal))];

        slow.Add(Took(SlowSteps.None with { ReplicasMs = 500 }));
        _time.Advance(TimeSpan.FromSeconds(9));
        slow.Add(Took(SlowSteps.None with { BusyKeyMs = 300 }));
        slow.Add(Took(SlowSteps.None with { BusyKeyMs = 300 }));
        Assert.Empty(Lines());
        _time.Advance(TimeSpan.FromSeconds(1));
        slow.Add(Took(SlowSteps.None with { BodyMs = 400 }));
        Assert.Single(Lines());
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Collection(
            Lines(),
            line => Assert.Contains("last 10 s: 3, the longest with 500 ms. Main cause: busy key.", line),
            line => Assert.Contains("last 10 s: 1, the longest with 400 ms. Main cause: body.", line));
        Assert.DoesNotContain("k1", string.Concat(Lines()));
    }

    /// <summary>A request is recorded after its response, so the listener stops first.</summary>
    private static async Task<IReadOnlyList<SlowRequest>> RecordsAsync(Listener listener)
    {
        await listener.Server.StopAsync(Eventually.Patience);
        return listener.Node.Traffic.Slow.Report(new SlowNode("a:1"), int.MaxValue).Requests;
    }

    private Task<Listener> StartAsync(HttpSettings? settings = null, LogLevel level = LogLevel.Warning) =>
        Listener.StartAsync(
            (settings ?? Listener.Settings) with { TimeProvider = _time, IdleStopTimeout = TimeSpan.Zero },
            level: level);

    /// <summary>Makes the store take its time, and report its waits as a coordinator would.</summary>
    private void Delay(
        Listener listener, int milliseconds, int busyKey = 0, int replicas = 0, Predicate<ClientRequest>? only = null)
    {
        var store = listener.Front.Answer;
        listener.Front.Answer = request =>
        {
            if (only?.Invoke(request) == false)
                return store(request);
            var waits = new StoreWaits { BusyKey = TimeSpan.FromMilliseconds(busyKey) };
            waits.AddSilence(TimeSpan.FromMilliseconds(replicas), default(ReplicaSet).With(2));
            _time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            request.Trail.Report(request.Key, waits, Nodes);
            return store(request);
        };
    }

    private sealed record Replica(string Address) : IReplicaNode;
}
