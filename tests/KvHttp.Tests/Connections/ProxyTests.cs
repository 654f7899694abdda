using System.Net;
using KvHttp.Tests.OpenApi;

namespace KvHttp.Tests.Connections;

/// <summary>What a reverse proxy needs: ranges in HTTP/1.0, and links that keep a path prefix.</summary>
public sealed class ProxyTests
{
    private const string Line = """{"key":"k","value":"dg==","version":"1a1fc30134807e32"}""" + "\n";

    private static readonly Entry[] One = [ScriptedRange.Entry("k", "v")];

    [Theory]
    [InlineData(0)]
    [InlineData(100_000)]
    public async Task A_range_in_HTTP_1_0_arrives_whole_and_holds_only_entries(int count)
    {
        var range = ScriptedRange.Of([.. Enumerable.Repeat(One[0], count).Chunk(1000)]);

        Assert.Equal(string.Concat(Enumerable.Repeat(Line, count)), await ReadAsync(range, HttpVersion.Version10));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_range_in_HTTP_1_0_that_fails_midway_is_an_error_for_the_client(bool isBug)
    {
        NodeErrors.Expect("Received message of type [System.String]");
        var range = new ScriptedRange([One, One, isBug ? "no reply" : new Unavailable("disk failed", TimeSpan.Zero)]);

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => ReadAsync(range, HttpVersion.Version10));

        Assert.IsAssignableFrom<IOException>(error.InnerException);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task The_summary_is_the_last_line_and_counts_the_entries(int minorVersion) => Assert.Equal(
        Line + Line + """{"complete":true,"count":2}""" + "\n",
        await ReadAsync(ScriptedRange.Of(One, One, []), new(1, minorVersion), "&summary=1"));

    [Theory]
    [InlineData("http://node/")]
    [InlineData("http://proxy/stores/kv/")]
    public void The_OpenAPI_document_names_the_server_below_its_own_prefix(string root) => Assert.Equal(
        new Uri(root),
        new Uri(new Uri(root + "openapi/v1.json"), ApiDescription.At("servers")[0].GetProperty("url").GetString()));

    private static async Task<string> ReadAsync(ScriptedRange range, System.Version version, string more = "")
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => range;
        using var client = new HttpClient { DefaultRequestVersion = version };
        client.DefaultRequestHeaders.Accept.ParseAdd("application/x-ndjson");
        using var answer = await client.GetAsync($"http://127.0.0.1:{listener.Port}/v0/entities?start=a{more}");
        return await answer.Content.ReadAsStringAsync();
    }
}
