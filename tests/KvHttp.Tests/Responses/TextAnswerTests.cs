using System.Text.Json.Nodes;
using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Responses;

/// <summary><c>encoding=text</c>, on every route that answers with values in JSON.</summary>
public sealed class TextAnswerTests : IAsyncLifetime
{
    private readonly MemoryBudget _budget = new(256 << 20);
    private Listener _listener = null!;

    public static TheoryData<string> Targets =>
    [
        "/v0/batch?timeout=30000", "/v0/transaction?timeout=30000", "/v0/keys?values=1",
        "/v0/keys?values=1&view=0000000000000001", "/v0/entities?start=a", "/v0/watch?prefix=",
    ];

    public async Task InitializeAsync() =>
        _listener = await Listener.StartAsync(adapt: node => node with { Memory = _budget });

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [MemberData(nameof(Targets))]
    public async Task Text_arrives_unchanged_on_one_line(string target)
    {
        // Their lengths in bytes are odd, so the end of a piece falls on each of their bytes.
        string[] units = ["\ufeff\"\\\0\r\n\u0085\u2028é\U0001F600", "é€"];
        string[] texts = ["", "1000", .. units.Select(unit => string.Concat(Enumerable.Repeat(unit, 2100)))];
        foreach (var text in texts)
        {
            var entry = await ReadAsync(target + "&encoding=text", Encoding.UTF8.GetBytes(text));

            Assert.Equal(text, (string?)entry["text"]);
            Assert.Null(entry["value"]);
        }
    }

    [Theory]
    [MemberData(nameof(Targets))]
    public async Task A_value_is_Base64_unless_it_is_UTF_8_and_text_is_asked_for(string target)
    {
        (string, string)[] cases =
            [("", "aGk="), ("&encoding=base64", "aGk="), ("&encoding=text", "aMM="), ("&encoding=text", "7aCA")];
        foreach (var (query, base64) in cases)
        {
            var entry = await ReadAsync(target + query, Convert.FromBase64String(base64));

            Assert.Equal(base64, (string?)entry["value"]);
            Assert.Null(entry["text"]);
        }
    }

    [Theory]
    [MemberData(nameof(Targets))]
    public async Task Escapes_are_charged_while_a_client_does_not_read_them(string target)
    {
        const int Size = 3 << 20;
        using var client = await AskAsync(target + "&encoding=text", new byte[Size]);

        await Eventually.Holds(() => _budget.Used >= 5 * Size, "the escapes are charged");
        client.Reset();

        await Eventually.Holds(() => _budget.Used == 0, "the memory is returned");
    }

    [Theory]
    [InlineData("/v0/batch")]
    [InlineData("/v0/transaction")]
    public async Task A_put_stores_its_text_and_a_sum_is_text(string path)
    {
        var body = Batch.Of("{'op':'put','key':'k','text':'not found'}", "{'op':'add','key':'n','by':7}");

        var answer = await _listener.PostAsync(body, "?encoding=text", path: path);

        Assert.Equal("7", (string?)answer.Results()[1]["text"]);
        Assert.Equal("not found", (await _listener.SendAsync("GET", "/v0/entity?id=k")).Text);
    }

    private async Task<RawClient> AskAsync(string target, byte[] value)
    {
        var entry = Entry.Put(Key.Of("k0"), new Version(1), value);
        var end = new Unavailable("the script has ended", TimeSpan.FromSeconds(1));
        _listener.Front.Answer = request => request switch
        {
            TransactionRequest => new Committed([entry], 2, 3),
            RangeEntities => ScriptedRange.Of([entry]),
            WatchPrefix => new ScriptedRange([new WatchEvent[] { new WatchPut(entry) }, end]),
            _ => (object)new Found(entry, 2, 3),
        };
        var client = await _listener.ConnectAsync();
        await client.SendAsync(target.Split('?')[0] is "/v0/batch" or "/v0/transaction"
            ? Batch.Request(Batch.Gets(1), path: target)
            : Listener.Request("GET", target, null, "Accept: application/x-ndjson"));
        return client;
    }

    /// <returns>The answer's only entry or result.</returns>
    private async Task<JsonNode> ReadAsync(string target, byte[] value)
    {
        using var client = await AskAsync(target, value);
        var answer = await client.ReadAsync();
        Assert.Equal(200, answer.Status);
        Assert.Null(answer["Kv-Warning"]);
        if (answer["Content-Length"] is null)
            answer = answer with { Body = [.. (await client.ReadChunksAsync()).SelectMany(chunk => chunk)] };
        var line = answer.Text.ReplaceLineEndings("\n").Split('\n').Single(one => one.Contains("\"k0\""));
        var json = JsonNode.Parse(line[line.IndexOf('{')..])!;
        return (json["results"] ?? json["entries"])?[0] ?? json;
    }
}
