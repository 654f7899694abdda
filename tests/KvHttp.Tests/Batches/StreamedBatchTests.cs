using System.Text.Json.Nodes;
using KvHttp.Tests.Audit;

namespace KvHttp.Tests.Batches;

/// <summary>Batches whose request accepts lines of JSON.</summary>
public sealed class StreamedBatchTests
{
    private const string Lines = Batch.Json + "\r\nAccept: application/x-ndjson";

    private static readonly HttpSettings Patient =
        Listener.Settings with { DefaultTimeout = Listener.Settings.MaxTimeout };

    private static readonly Written Stored = new(new Version(7), 2, 3);

    [Fact]
    public async Task Each_line_is_the_result_of_the_document_with_its_index()
    {
        await using var listener = await Listener.StartAsync();
        await listener.SendAsync("PUT", "/v0/entity?id=k1", "two\nlines");

        var document = await listener.PostAsync(Batch.Gets(3), "?encoding=text");
        var streamed = await listener.PostAsync(Batch.Gets(3), "?encoding=text", Lines);

        Assert.Equal("application/x-ndjson; charset=utf-8", streamed["Content-Type"]);
        Assert.NotNull(streamed["Kv-Time"]);
        Assert.Equal(
            document.Results().Select((result, i) => $"{{\"index\":{i},{result.ToJsonString()[1..]}"),
            Parse(streamed.Body).Select(line => line.ToJsonString()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_result_leaves_and_is_audited_while_an_earlier_operation_still_runs()
    {
        await using var listener = await AuditedListener.StartAsync([""], []);
        listener.Front.Answer = request => request.Key.ToString() == "k0" ? null : Stored;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Batch.Request(Batch.Puts(2), headers: Lines));

        Assert.Equal("no", (await client.ReadAsync())["X-Accel-Buffering"]);
        Assert.Equal(["1 k1 201"], Summaries(await client.ReadChunkAsync()));
        Assert.Equal(["k1 ok"], listener.Records("key outcome"));

        listener.Front.Askers.First().Tell(new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "a node is down"));

        Assert.Equal(["0 k0 504"], Summaries(Assert.Single(await client.ReadChunksAsync())));
        await client.SendAsync(Listener.Request("GET", "/health/live"));
        await client.ReadAsync();
        Assert.Equal(["k1 ok", "k0 unknown"], listener.Records("key outcome"));
    }

    [Fact]
    public async Task A_batch_goes_on_and_is_audited_after_its_client_has_gone()
    {
        await using var listener = await AuditedListener.StartAsync([""], [], OneByOne(Patient));
        listener.Front.Answer = request => request.Key.ToString() == "k1" ? null : Stored;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Batch.Request(Batch.Puts(4), headers: Lines));
        await client.ReadAsync();
        await Eventually.Holds(() => listener.Front.Askers.Count == 2, "the second put has begun");

        client.Reset();
        listener.Front.Askers.Last().Tell(Stored);

        await Eventually.Holds(() => listener.Records("key").Length == 4, "all puts are recorded");
        Assert.Equal(["k0 ok", "k1 ok", "k2 ok", "k3 ok"], listener.Records("key outcome"));
    }

    [Fact]
    public async Task A_stalled_reader_stops_no_operation_and_holds_no_admission()
    {
        var budget = new MemoryBudget(1L << 30);
        var settings = OneByOne(Patient with { Batch = Patient.Batch with { MaxResultSize = 1 << 30 } });
        await using var listener = await Listener.StartAsync(settings, node => node with { Memory = budget });
        var value = new byte[1 << 20];
        listener.Front.Answer = request => new Found(Entry.Put(request.Key, Stored.Version, value), 2, 3);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Batch.Request(Batch.Gets(16), headers: Lines));

        await Eventually.Holds(() => listener.Front.Requests.Count == 16, "all gets have run");
        await Eventually.Holds(
            async () => (await listener.SendAsync("GET", "/metrics")).Text.Contains("kv_batches_open 0"),
            "the batch has ended");
        Assert.True(budget.Used >= 16 << 20, "the results that wait are not charged");
        client.Reset();
        await Eventually.Holds(() => budget.Used == 0, "the memory is returned");
    }

    [Fact]
    public async Task A_refusal_of_the_whole_batch_is_a_problem_document()
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.PostAsync(Batch.Of("{'op':'get'}"), headers: Lines);

        Assert.Equal((400, "application/problem+json; charset=utf-8"), (answer.Status, answer["Content-Type"]));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, "1")]
    public async Task A_batch_tells_whether_a_follower_is_behind(bool isBehind, string? header)
    {
        await using var listener =
            await Listener.StartAsync(ring: Usual.Ring with { IsFollowerBehind = _ => isBehind });

        Assert.Equal(header, (await listener.PostAsync(Batch.Of()))["Kv-Follower-Behind"]);
        Assert.Equal(header, (await listener.PostAsync(Batch.Of(), headers: Lines))["Kv-Follower-Behind"]);
    }

    [Fact]
    public async Task An_empty_batch_has_no_lines_but_tells_the_time()
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.PostAsync(Batch.Of(), headers: Lines);

        Assert.Equal((200, "", true), (answer.Status, answer.Text, answer["Kv-Time"] is not null));
    }

    [Fact]
    public async Task A_transaction_and_a_quality_of_zero_get_the_document()
    {
        await using var listener = await Listener.StartAsync();

        Assert.Equal("404", (await listener.TransactAsync(Batch.Gets(1), headers: Lines)).Outcomes());
        Assert.Equal("404", (await listener.PostAsync(Batch.Gets(1), headers: Lines + ";q=0")).Outcomes());
    }

    private static HttpSettings OneByOne(HttpSettings settings) =>
        settings with { Batch = settings.Batch with { FixedConcurrency = 1 } };

    private static JsonNode[] Parse(byte[]? lines)
    {
        var text = Encoding.UTF8.GetString(lines!);
        Assert.EndsWith("\n", text);
        return [.. text[..^1].Split('\n').Select(line => JsonNode.Parse(line)!)];
    }

    private static IEnumerable<string> Summaries(byte[]? lines) =>
        Parse(lines).Select(line => $"{line["index"]} {line["key"]} {line["status"]}");
}
