using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>What other sites can do to a node through a visitor's browser. All names in .test are 127.0.0.1.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class ForeignPageTests(WebCluster cluster) : IAsyncLifetime
{
    private const string Entity = "/v0/entity?id=foreign";
    private const string Batch = """{"operations":[{"op":"put","key":"foreign","value":"eHg="}]}""";

    private readonly HttpClient _client = new() { BaseAddress = cluster.Nodes[0].Url };
    private WebApplication _site = null!;
    private IPage _page = null!;

    private Node Node => cluster.Nodes[0];

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _site = builder.Build();
        _site.Run(context => context.Response.WriteAsync("<!doctype html><p>Another site"));
        await _site.StartAsync();
        _page = await cluster.Browser.NewPageAsync();
        await _page.GotoAsync(_site.Urls.Single().Replace("127.0.0.1", "other.test"));
        await Store("untouched");
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _page.CloseAsync();
        await _site.DisposeAsync();
    }

    [Fact]
    public async Task Another_site_can_neither_write_nor_frame_the_page()
    {
        await _page.RunAndWaitForConsoleMessageAsync(
            () => _page.SetContentAsync($"<iframe src='{Node.Url}'></iframe>"),
            new() { Predicate = message => message.Text.Contains("frame-ancestors") });
        var sent = await _page.EvaluateAsync<string[]>(
            """
            ([node, body]) => Promise.all([
              ...['no-cors', 'cors'].map(mode => fetch(`${node}v0/batch`,
                { method: 'POST', mode, body, headers: { 'Content-Type': 'application/json' } })),
              fetch(`${node}v0/batch`, { method: 'POST', mode: 'no-cors', body: new Blob([body]) }),
              fetch(`${node}v0/entity?id=foreign`, { method: 'POST', mode: 'no-cors', body }),
              ...['PUT', 'DELETE'].map(method => fetch(`${node}v0/entity?id=foreign`, { method })),
            ].map(request => request.then(() => 'sent', () => 'blocked')))
            """,
            new[] { $"{Node.Url}", Batch });
        await _page.SetContentAsync($"""
            <form method=post enctype=text/plain action='{Node.Url}v0/batch'>
            <button name='{Batch.Split('=')[0]}' value='{Batch.Split('=')[1]}'>Send</button></form>
            """);
        var form = await _page.RunAndWaitForResponseAsync(
            () => _page.ClickAsync("button"), response => response.Request.IsNavigationRequest);

        Assert.Equal(["sent", "blocked", "sent", "sent", "blocked", "blocked"], sent);
        Assert.Equal((415, Batch), (form.Status, form.Request.PostData!.Trim()));
        Assert.Equal("untouched", await _client.GetStringAsync(Entity));
    }

    [Fact]
    public async Task A_page_under_a_rebound_name_cannot_write_until_its_origin_is_allowed()
    {
        Assert.All(await WriteFrom("rebound.test", Node.PbmPort, "cors"), answer => Assert.StartsWith("403", answer));
        foreach (var mode in new[] { "cors", "same-origin" })
        {
            var answers = await WriteFrom("rebound.test", Node.HttpPort, mode);
            Assert.All(answers, answer => Assert.Matches("^403 .*kv.http.allowed-origins", answer));
        }

        Assert.Equal("untouched", await _client.GetStringAsync(Entity));
        Assert.All(await WriteFrom("allowed.test", Node.HttpPort, "cors"), answer => Assert.StartsWith("20", answer));
    }

    [Fact]
    public async Task A_stored_value_runs_neither_as_a_page_nor_as_a_script()
    {
        const string Load = """
            src => new Promise(end => document.head.append(Object.assign(document.createElement('script'),
              { src, onload: () => end('ran'), onerror: () => end('refused') })))
            """;
        await Store("<!doctype html><script>document.write('ran')</script>");
        await _page.RunAndWaitForDownloadAsync(() => _page.EvaluateAsync($"location = '{new Uri(Node.Url, Entity)}'"));
        await Expect(_page.Locator("body")).ToHaveTextAsync("Another site");

        await Store("document.title = 'ran'");
        Assert.Equal("refused", await _page.EvaluateAsync<string>(Load, $"{new Uri(Node.Url, Entity)}"));
        await _page.GotoAsync($"{Node.Url}health/live");
        Assert.Equal("refused", await _page.EvaluateAsync<string>(Load, Entity));
    }

    /// <summary>Any document of the origin stands in for the one that was loaded before the name was rebound.</summary>
    private async Task<string[]> WriteFrom(string name, int port, string mode)
    {
        await _page.GotoAsync($"http://{name}:{port}/health/live");
        return await _page.EvaluateAsync<string[]>(
            """
            ([key, body, mode]) => Promise.all([['PUT', key, body], ['DELETE', key], ['POST', '/v0/batch', body]]
              .map(async ([method, url, body]) => {
                const headers = { 'Content-Type': 'application/json', 'X-Forwarded-For': '192.0.2.1',
                  Via: '1.1 forged', 'Sec-Fetch-Site': 'same-origin' };
                const answer = await fetch(url, { method, body, mode, headers, referrerPolicy: 'no-referrer' });
                return `${answer.status} ${await answer.text()}`;
              }))
            """,
            new[] { Entity, Batch, mode });
    }

    private async Task Store(string value) =>
        (await _client.PutAsync(Entity, new StringContent(value, null, "text/html"))).EnsureSuccessStatusCode();
}
