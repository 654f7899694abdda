using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;

namespace KvHttp.Tests.Watches;

public sealed class EventStreamTests
{
    private const string Target = "/v0/watch?prefix=";

    private static readonly NotEnoughReplicas NoMajority = new(2, 1, 3, OutcomeUnknown: false, "b is down\nc too");

    [Fact]
    public async Task Keys_and_values_stay_data_whatever_line_breaks_they_hold()
    {
        const string Text = "a\r\n\nevent: reset\rdata: \"\\\0\u0085\u2028ü";
        var value = Text + new string('v', 100_000);
        await using var listener = await Listener.StartAsync();
        Script(
            listener, [new WatchReset(), Put(Text, value)], [], [new WatchDelete(Key.Of(Text)), new WatchSynced("T")]);

        var events = await ReadAsync(listener, Target);

        Assert.Equal(["reset", "put", "delete", "synced", "end"], events.Select(item => item.EventType));
        Assert.Equal(("", "T"), (events[0].EventId, events[3].EventId));
        Assert.All(events[1..3], item => Assert.Equal(Text, (string?)item.Data["key"]));
        Assert.Equal(value, Encoding.UTF8.GetString(Convert.FromBase64String((string)events[1].Data["value"]!)));
        Assert.Equal((504, NoMajority.Detail), ((int)events[4].Data["status"]!, (string?)events[4].Data["detail"]));
    }

    [Fact]
    public async Task Only_an_expiry_says_expired_and_a_sync_has_its_time_in_milliseconds()
    {
        var delete = new WatchDelete(Key.Of("k"));
        await using var listener = await Listener.StartAsync();
        Script(listener, [delete, delete with { IsExpiry = true }, new WatchSynced("T") { At = 1_800_000_000_123 }]);

        var events = await ReadAsync(listener, Target);

        Assert.Equal(
            ["""{"key":"k"}""", """{"key":"k","expired":true}""", """{"at":1800000000123}"""],
            events[..3].Select(item => item.Data.ToJsonString()));
    }

    [Fact]
    public async Task Only_a_backup_asks_for_cuts_and_a_cut_names_its_view_if_it_has_one()
    {
        var synced = new WatchSynced("T") { Cut = new WatchCut(new Version(0xab), CompleteUntil: 5) };
        await using var listener = await Listener.StartAsync();
        Script(listener, [synced, synced with { Cut = new WatchCut(null, CompleteUntil: 6) }]);

        await ReadAsync(listener, Target);
        var events = await ReadAsync(listener, $"{Target}&backup=1", "Prefer: handling=strict");

        Assert.Equal(
            [null, ViewRank.Ordinary], listener.Front.Requests.Cast<WatchPrefix>().Select(watch => watch.FollowerRank));
        Assert.Equal(
            ["""{"cut":{"completeUntil":5,"view":"00000000000000ab"}}""", """{"cut":{"completeUntil":6}}"""],
            events[..2].Select(item => item.Data.ToJsonString()));
    }

    [Fact]
    public async Task A_proxy_that_speaks_HTTP_1_0_gets_unbuffered_events_without_chunks()
    {
        await using var listener = await Listener.StartAsync();
        Script(listener, [Put("k", "v")]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync($"GET {Target}&values=0 HTTP/1.0\r\nLast-Event-ID: T\r\n\r\n");

        Assert.Equal("no", (await client.ReadAsync())["X-Accel-Buffering"]);
        Assert.StartsWith(
            "retry: 1000\nid: T\n\nevent: put\ndata: {\"key\":\"k\",\"version\":\"1a1fc30134807e32\"}\n\nevent: end\n",
            await client.ReadToEndAsync());
    }

    [Fact]
    public async Task After_a_reset_a_reconnecting_client_does_not_fall_back_to_the_token_in_its_URL()
    {
        var token = new string('t', 2000);
        await using var listener = await Listener.StartAsync();
        Script(listener, [new WatchReset()]);

        var reset = (await ReadAsync(listener, $"{Target}&resume={token}"))[0];
        await ReadAsync(listener, $"{Target}&resume={token}", $"Last-Event-ID: {reset.EventId}");

        Assert.Equal([token, "none"], listener.Front.Requests.Cast<WatchPrefix>().Select(watch => watch.Resume));
    }

    [Theory]
    [InlineData("starting", 503)]
    [InlineData("out of connections", 503)]
    [InlineData("at the client's limit", 429)]
    [InlineData("without a majority", 504)]
    public async Task A_temporary_refusal_is_an_event_for_EventSource_and_a_status_for_others(string node, int status)
    {
        var settings = node switch
        {
            "out of connections" => Listener.Settings with { MaxConnections = 0 },
            "at the client's limit" => Listener.Settings with { MaxInFlightPerClient = 0 },
            _ => Listener.Settings,
        };
        await using var listener = await Listener.StartAsync(settings, ring: Usual.RingOf(node == "starting" ? 0 : 3));
        listener.Front.Answer = _ => NoMajority;

        var end = Assert.Single(await ReadAsync(listener, Target, "Accept: text/event-stream"));

        Assert.Equal(("end", status), (end.EventType, (int)end.Data["status"]!));
        Assert.Equal(status, (await listener.SendAsync("GET", Target)).Status);
    }

    [Fact]
    public async Task HEAD_ends_after_the_headers()
    {
        await using var listener = await Listener.StartAsync();
        Script(listener, [new WatchReset()]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("HEAD", Target));

        Assert.Equal("text/event-stream; charset=utf-8", (await client.ReadAsync(toHead: true))["Content-Type"]);
        Assert.True(await client.IsClosedAsync());
    }

    private static WatchPut Put(string key, string value) => new(ScriptedRange.Entry(key, value));

    private static void Script(Listener listener, params WatchEvent[][] batches) =>
        listener.Front.Answer = _ => new ScriptedRange([.. batches, NoMajority]);

    private static async Task<List<SseItem<JsonNode>>> ReadAsync(
        Listener listener, string target, params string[] headers)
    {
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", target, null, headers));
        var head = await client.ReadAsync();
        Assert.Equal((200, "text/event-stream; charset=utf-8"), (head.Status, head["Content-Type"]));
        using var body = new MemoryStream([.. (await client.ReadChunksAsync()).SelectMany(chunk => chunk)]);
        return [.. SseParser.Create(body, (_, data) => JsonNode.Parse(data)!).Enumerate()];
    }
}
