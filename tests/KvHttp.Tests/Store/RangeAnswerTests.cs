using System.Text.Json;

namespace KvHttp.Tests.Store;

/// <summary>What a range looks like to a client that takes it apart byte by byte.</summary>
public sealed class RangeAnswerTests
{
    private const string All = "/v0/entities?start=a";

    [Fact]
    public async Task Each_entry_is_a_chunk_of_its_own_in_the_order_of_the_range()
    {
        await using var listener = await StartAsync(
            [E("a", "1"), E("b", ""), E("ö/ü", "three")], [E("x", "line\nline\r\n0\r\n\r\n"), E("y", "\0")]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("GET", All));

        var head = await client.ReadAsync();
        Assert.Equal((200, "chunked"), (head.Status, head["Transfer-Encoding"]));
        Assert.Equal("application/octet-stream", head["Content-Type"]);
        Assert.Null(head["Content-Length"]);
        Assert.Null(head["Kv-Acks"]);
        Assert.Equal(
            ["a\n1", "b\n", "ö/ü\nthree", "x\nline\nline\r\n0\r\n\r\n", "y\n\0"],
            (await client.ReadChunksAsync()).Select(Encoding.UTF8.GetString));
    }

    [Fact]
    public async Task The_connection_stays_open_for_further_requests()
    {
        await using var listener = await StartAsync([E("a", "1")], [E("b", "2")]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(
            Listener.Request("GET", All) + Listener.Request("GET", "/health/live") + Listener.Request("GET", All));

        Assert.Equal(200, (await client.ReadAsync()).Status);
        Assert.Equal(2, (await client.ReadChunksAsync()).Count);
        Assert.Contains("live", (await client.ReadAsync()).Text, StringComparison.Ordinal);
        Assert.Equal(200, (await client.ReadAsync()).Status);
        Assert.Equal(2, (await client.ReadChunksAsync()).Count);
    }

    [Fact]
    public async Task An_empty_range_is_an_empty_body()
    {
        await using var listener = await StartAsync([]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("GET", All));

        Assert.Equal(200, (await client.ReadAsync()).Status);
        Assert.Null(await client.ReadChunkAsync());
    }

    [Fact]
    public async Task A_chunk_without_entries_is_not_the_end()
    {
        await using var listener = await StartAsync([], [], [E("a", "1")], [], [E("b", "2")], []);

        Assert.Equal(["a\n1", "b\n2"], await ReadAsync(listener, All));
    }

    [Fact]
    public async Task The_longest_key_and_a_long_value_arrive()
    {
        var (key, value) = (new string('k', Key.MaxBytes), new string('v', Listener.Settings.MaxValueSize));
        await using var listener = await StartAsync([E(key, value), E("z", "end")]);

        Assert.Equal([$"{key}\n{value}", "z\nend"], await ReadAsync(listener, All));
        var line = JsonDocument.Parse((await ReadAsync(listener, All, "Accept: application/x-ndjson"))[0]).RootElement;
        Assert.Equal(value, Encoding.UTF8.GetString(line.GetProperty("value").GetBytesFromBase64()));
    }

    [Fact]
    public async Task Thousands_of_entries_arrive_in_their_order()
    {
        var entries = Enumerable.Range(0, 20_000).Select(i => E($"key{i:D6}", $"value{i}")).ToArray();
        await using var listener = await StartAsync([.. entries.Chunk(3_000)]);

        Assert.Equal(entries.Select((entry, i) => $"{entry.Key}\nvalue{i}"), await ReadAsync(listener, All));
    }

    [Theory]
    [InlineData("application/x-ndjson", true)]
    [InlineData("Application/X-NDJSON; charset=utf-8", true)]
    [InlineData("text/html, application/x-ndjson;q=0.5, */*", true)]
    [InlineData("application/x-ndjson;q=0", false)]
    [InlineData("application/json", false)]
    [InlineData("*/*", false)]
    [InlineData("what is this;;", false)]
    public async Task JSON_lines_are_sent_only_when_the_client_accepts_them(string accept, bool lines)
    {
        await using var listener = await StartAsync([E("a", "1")]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("GET", All, null, $"Accept: {accept}"));

        var head = await client.ReadAsync();
        Assert.Equal(
            lines ? "application/x-ndjson; charset=utf-8" : "application/octet-stream", head["Content-Type"]);
        var chunk = Encoding.UTF8.GetString(Assert.Single(await client.ReadChunksAsync()));
        Assert.Equal(lines ? "{\"key\":\"a\",\"value\":\"MQ==\",\"version\":\"1a1fc30134807e32\"}\n" : "a\n1", chunk);
    }

    [Fact]
    public async Task Keys_and_values_of_any_bytes_survive_JSON_lines()
    {
        string[] keys = ["\"\\/", "\0\u0001\u001f\u007f", "a\r\nb\tc", "ö€😀", "\u2028\ufeff", new('\u0001', 1024)];
        var value = new string([.. Enumerable.Range(0, 128).Select(i => (char)i)]);
        await using var listener = await StartAsync([.. keys.Select(key => E(key, value + key))]);

        var lines = await ReadAsync(listener, All, "Accept: application/x-ndjson");

        Assert.Equal(keys.Length, lines.Count);
        foreach (var (key, line) in keys.Zip(lines))
        {
            Assert.Equal(line.Length - 1, line.IndexOf('\n', StringComparison.Ordinal));
            var json = JsonDocument.Parse(line).RootElement;
            Assert.Equal(key, json.GetProperty("key").GetString());
            Assert.Equal(value + key, Encoding.UTF8.GetString(json.GetProperty("value").GetBytesFromBase64()));
        }
    }

    [Fact]
    public async Task HEAD_has_the_headers_of_GET_and_reads_one_entry_at_most()
    {
        await using var listener = await StartAsync([E("a", "1")], [E("b", "2")]);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("HEAD", All) + Listener.Request("GET", "/health/live"));

        var head = await client.ReadAsync(toHead: true);
        Assert.Equal((200, "application/octet-stream"), (head.Status, head["Content-Type"]));
        Assert.Contains("live", (await client.ReadAsync()).Text, StringComparison.Ordinal);
        Assert.Equal(1, listener.OnlyRequest<RangeEntities>().Limit);
    }

    [Fact]
    public async Task A_cluster_range_tells_how_many_nodes_were_scanned()
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new RangeChunk([], IsLast: true, Akka.Actor.ActorRefs.Nobody, Acks: 2, From: 3);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("GET", All + "&cluster=1"));

        Assert.Equal("2/3", (await client.ReadAsync())["Kv-Acks"]);
    }

    private static Entry E(string key, string value) => ScriptedRange.Entry(key, value);

    private static async Task<Listener> StartAsync(params Entry[][] chunks)
    {
        var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => ScriptedRange.Of(chunks);
        return listener;
    }

    private static async Task<List<string>> ReadAsync(Listener listener, string target, params string[] headers)
    {
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", target, null, headers));
        Assert.Equal(200, (await client.ReadAsync()).Status);
        return (await client.ReadChunksAsync()).ConvertAll(Encoding.UTF8.GetString);
    }
}
