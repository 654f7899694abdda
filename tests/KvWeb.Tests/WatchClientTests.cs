using System.Net.ServerSentEvents;
using System.Text;
using KvTesting.Load;
using KvTesting.Network;

namespace KvWeb.Tests;

/// <summary>Watches as other people's clients see them. The browser runs the example of docs/use/watches.md.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class WatchClientTests(WebCluster cluster)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private Node Served => cluster.Nodes[0];

    [Fact, Needs(Need.Curl)]
    public async Task EventSource_and_curl_resume_after_their_node_was_killed_and_end_with_the_right_copy()
    {
        await using var open = await cluster.Open();
        await ReachesAllPeers();
        await Write("followed/kept", "1");
        await Follow(open.Page, "followed/");
        using var before = Curl(lastId: "");
        await BothReach("followed/kept=1", open.Page, before);
        await Write("followed/gone", "2");
        await BothReach("followed/gone=2 followed/kept=1", open.Page, before);

        await Served.Kill();
        await before.WaitForExit(Patience);
        await Write("followed/gone", null);
        await Write("followed/\r\n\nevent: reset", "a\n\nb");
        await cluster.Nodes.Restart(Served);
        using var after = Curl(CopyOf(before).LastId);
        await Write("followed/later", "3");

        await BothReach(
            "followed/\r\n\nevent: reset=a\n\nb followed/kept=1 followed/later=3", open.Page, before, after);
        Assert.Equal((1, 1), (await open.Page.EvaluateAsync<int>("resets"), CopyOf(before, after).Resets));
    }

    [Fact]
    public async Task The_example_warns_of_a_silent_stream_and_resumes_on_another_connection()
    {
        using var proxy = SilenceFirstStreamWith("silent/late");
        await using var open = await cluster.Open(new Uri($"http://{proxy.Address}/"));
        await ReachesAllPeers();
        await Write("silent/kept", "1");
        await Follow(open.Page, "silent/");
        await BrowserReaches("silent/kept=1", open.Page);

        await Write("silent/late", "2");

        await BrowserReaches("silent/kept=1 silent/late=2", open.Page);
        Assert.Equal(1, await open.Page.EvaluateAsync<int>("resets"));
        Assert.True(await open.Page.EvaluateAsync<bool>("window.hasWarned"));
    }

    /// <summary>From this key's event on, the connection stays open but delivers nothing.</summary>
    private TcpProxy SilenceFirstStreamWith(string key)
    {
        var sightings = 0;
        var change = $"data: {{\"key\":\"{key}\"";
        return new TcpProxy(() =>
        {
            var isSilent = false;
            return new Route(Served.HttpPort)
            {
                ToCaller = (bytes, _) =>
                {
                    isSilent |= Encoding.UTF8.GetString(bytes).Contains(change, StringComparison.Ordinal)
                        && Interlocked.Increment(ref sightings) == 1;
                    return Task.FromResult<byte[]>(isSilent ? [] : bytes);
                },
            };
        });
    }

    private static async Task Follow(IPage page, string prefix)
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs/use/watches.md"));
        await page.EvaluateAsync($$"""
            () => {
              window.resets = 0;
              window.hasWarned = false;
              class EventSource extends window.EventSource {
                constructor(url) { super(url); this.addEventListener('reset', () => resets++); }
              }
              {{manual.Split("```js")[1].Split("```")[0]}}
              follow(
                '{{prefix}}',
                copy => window.followed = [...copy.values()].map(e => `${e.key}=${e.text}`).sort().join(' '),
                () => window.hasWarned = true);
            }
            """);
    }

    private static async Task BrowserReaches(string expected, IPage page) =>
        await Eventually.Holds(
            () => page.EvaluateAsync<string>("window.followed"), copy => copy == expected, "Chromium's copy", Patience);

    private static async Task BothReach(string expected, IPage page, params ChildProcess[] curls)
    {
        await BrowserReaches(expected, page);
        await Eventually.Holds(
            () => Task.FromResult(CopyOf(curls)), copy => copy.IsSynced && copy.ToString() == expected, "curl's copy",
            Patience);
    }

    private static WatchCopy CopyOf(params ChildProcess[] curls)
    {
        var copy = new WatchCopy();
        foreach (var curl in curls)
        {
            using var output = new MemoryStream(Encoding.UTF8.GetBytes(curl.StandardOutput));
            foreach (var item in SseParser.Create(output).Enumerate())
                copy.Apply(item);
        }

        return copy;
    }

    private ChildProcess Curl(string lastId) => new(
        ["-sN", "--noproxy", "*", $"{Served.Url}v0/watch?prefix=followed/&resume={lastId}"], program: "curl");

    /// <summary>Another test may just have restarted one, and a token covers only the nodes that were up.</summary>
    private async Task ReachesAllPeers()
    {
        using var client = new HttpClient();
        await Eventually.Holds(
            () => client.GetAsync(new Uri(Served.Url, "/v0/entity?id=followed&ack=3")),
            read => (int)read.StatusCode == 404, "all nodes answer", Patience);
    }

    /// <param name="value">Null deletes the key.</param>
    private async Task Write(string key, string? value)
    {
        using var client = new HttpClient();
        var url = new Uri(cluster.Nodes[1].Url, $"/v0/entity?id={Uri.EscapeDataString(key)}");
        using var answer =
            await (value is null ? client.DeleteAsync(url) : client.PutAsync(url, new StringContent(value)));
        answer.EnsureSuccessStatusCode();
    }
}
