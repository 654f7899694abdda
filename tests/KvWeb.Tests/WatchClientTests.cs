using System.Net.ServerSentEvents;
using System.Text;
using KvTesting.Load;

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
        await Follow(open.Page);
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

    private static async Task Follow(IPage page)
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs/use/watches.md"));
        await page.EvaluateAsync($$"""
            () => {
              window.resets = 0;
              class EventSource extends window.EventSource {
                constructor(url) { super(url); this.addEventListener('reset', () => resets++); }
              }
              {{manual.Split("```js")[1].Split("```")[0]}}
              follow('followed/', copy =>
                window.followed = [...copy.values()].map(e => `${e.key}=${e.text}`).sort().join(' '));
            }
            """);
    }

    private static async Task BothReach(string expected, IPage page, params ChildProcess[] curls)
    {
        await Eventually.Holds(
            () => page.EvaluateAsync<string>("window.followed"), copy => copy == expected, "Chromium's copy", Patience);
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
