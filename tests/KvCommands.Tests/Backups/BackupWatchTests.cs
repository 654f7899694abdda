using System.Net;
using Akka.Kv.Client.Backups;
using Microsoft.Extensions.Time.Testing;

namespace KvCommands.Tests.Backups;

/// <summary>The client's watch for followers, against scripted nodes. Only the commands use it.</summary>
public sealed class BackupWatchTests : IDisposable
{
    private const string View = "00000000000000ab";
    private const string Entry = """{"key":"a","version":"0000000000000001","value":"MQ=="}""";
    private const string Cut = $$""","cut":{"completeUntil":1000,"view":"{{View}}"}""";
    private const string CutWithoutView = ""","cut":{"completeUntil":1000}""";

    private readonly List<string> _requests = [];
    private readonly List<IDisposable> _owned = [];

    public void Dispose() => _owned.ForEach(owned => owned.Dispose());

    [Fact]
    public async Task It_passes_on_every_event_and_resumes_from_the_last_position()
    {
        var kv = Connect(request => request.Headers.GetValues("Last-Event-ID").Single() is var id && id == "old"
            ? Events($"event: reset\nid:\ndata: {{}}\n\nevent: put\ndata: {Entry}\n\n{Synced("1")}{Synced("2")}")
            : Events($"event: delete\ndata: {{\"key\":\"{id}\"}}\n\n"));

        var events = await kv.WatchForBackupAsync("p/", "old", default).Take(5).ToListAsync();

        Assert.Equal("1", Assert.IsType<BackupEvent.Change>(events[1]).Entry!.AsText());
        BackupEvent[] others =
        [
            new BackupEvent.Reset(), new BackupEvent.Synced("1", null), new BackupEvent.Synced("2", null),
            new BackupEvent.Change("2", null),
        ];
        Assert.Equal(others, events.Where((_, index) => index != 1));
        Assert.All(_requests, line => Assert.Equal("GET a/v0/watch?prefix=p%2F&backup=1 handling=strict", line));
    }

    [Fact]
    public async Task A_cut_lists_its_images_with_the_absent_keys_and_then_closes_its_view()
    {
        var kv = Connect(request => request.RequestUri!.AbsolutePath switch
        {
            "/v0/watch" => Events(Synced("1", Cut)),
            "/v0/keys" when request.RequestUri.Query.Contains("after=b") => Page("""{"entries":[],"absent":["c"]}"""),
            "/v0/keys" => Page($$"""{"entries":[{{Entry}}],"absent":["b"],"next":"b"}"""),
            _ => new(HttpStatusCode.NoContent),
        });
        var cut = await FirstCutAsync(kv);

        var images = await cut.ListImagesAsync(default).ToListAsync();

        Assert.Equal(["a=1", "b=", "c="], images.Select(image => $"{image.Key}={image.Entry?.AsText()}").Order());
        Assert.Equal(1000, cut.CompleteUntil.ToUnixTimeMilliseconds());
        Assert.Equal($"DELETE a/v0/view?id={View}", _requests[^1]);
    }

    [Fact]
    public async Task The_view_of_an_unused_cut_is_closed_once()
    {
        var kv = Connect(request => request.Method == HttpMethod.Get
            ? Events(Synced("1", Cut) + Synced("2") + Synced("3"))
            : new(HttpStatusCode.NoContent));

        await kv.WatchForBackupAsync("", null, default).Take(3).ToListAsync();

        Assert.Equal([$"DELETE a/v0/view?id={View}"], _requests.Skip(1));
    }

    [Fact]
    public async Task The_page_of_a_node_that_ignores_images_does_not_pass_for_them()
    {
        var pages = 0;
        var kv = Connect(request => request.RequestUri!.AbsolutePath switch
        {
            "/v0/watch" => Events(Synced("1", Cut)),
            "/v0/keys" => Page(++pages == 1 ? $$"""{"entries":[{{Entry}}]}""" : """{"entries":[],"absent":[]}"""),
            _ => new(HttpStatusCode.NoContent),
        });

        Assert.Empty(await (await FirstCutAsync(kv)).ListImagesAsync(default).ToListAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_cut_without_a_view_holds_only_while_the_ring_has_no_transactions(bool hasTransactions)
    {
        var kv = Connect(request => (request.Method.Method, request.RequestUri!.AbsolutePath) switch
        {
            (_, "/v0/watch") => Events(Synced("1", CutWithoutView)),
            ("POST", _) when hasTransactions => Page($$"""{"view":"{{View}}"}"""),
            ("POST", _) => Problem(409, "view-not-needed"),
            _ => Page("""{"entries":[]}"""),
        });
        var cut = await FirstCutAsync(kv);

        var error = await Record.ExceptionAsync(() => cut.ListImagesAsync(default).ToListAsync().AsTask());

        Assert.Equal(hasTransactions ? typeof(KvUnavailableException) : null, error?.GetType());
        Assert.Equal(hasTransactions, _requests[^1] == $"DELETE a/v0/view?id={View}");
    }

    [Fact]
    public async Task Cuts_without_a_view_that_have_queued_up_are_left_out()
    {
        var time = new FakeTimeProvider();
        var kv = Connect(_ => Events(string.Concat(Enumerable.Repeat(Synced("1", CutWithoutView), 3))), time: time);
        var haveCuts = new List<bool>();

        await foreach (var synced in kv.WatchForBackupAsync("", null, default).Cast<BackupEvent.Synced>().Take(3))
        {
            haveCuts.Add(synced.Cut is not null);
            time.Advance(TimeSpan.FromSeconds(6));
        }

        Assert.Equal([true, false, true], haveCuts);
    }

    [Fact]
    public async Task A_node_that_knows_no_followers_refuses_the_watch()
    {
        var kv = Connect(_ => Problem(400, "bad-parameter"));

        await Assert.ThrowsAsync<KvRefusedException>(
            () => kv.WatchForBackupAsync("", null, default).FirstAsync().AsTask());
    }

    private static async Task<BackupCut> FirstCutAsync(KvClient kv) =>
        Assert.IsType<BackupEvent.Synced>(await kv.WatchForBackupAsync("", null, default).FirstAsync()).Cut!;

    private static string Synced(string id, string cut = "") => $"event: synced\nid: {id}\ndata: {{\"at\":1{cut}}}\n\n";

    private static HttpResponseMessage Events(string text) =>
        new() { Content = new StringContent(text, Encoding.UTF8, "text/event-stream") };

    private static HttpResponseMessage Page(string json) =>
        new() { Content = new StringContent(json), Headers = { { "Kv-View", View } } };

    private static HttpResponseMessage Problem(int status, string type) => new((HttpStatusCode)status)
    {
        Content = new StringContent($$"""{"type":"urn:akka-kv:problem:{{type}}","status":{{status}}}"""),
    };

    private KvClient Connect(Func<HttpRequestMessage, HttpResponseMessage> script, TimeProvider? time = null)
    {
        var http = new HttpClient(new ScriptedHandler(script, _requests));
        var options = new KvClientOptions { TimeProvider = time ?? TimeProvider.System, PreferReplicas = false };
        options.Nodes.Add(new Uri("http://a"));
        var kv = new KvClient(options, () => http);
        _owned.AddRange([kv, http]);
        return kv;
    }

    /// <summary>Opens no socket. It answers probes itself, and notes all other requests.</summary>
    private sealed class ScriptedHandler(Func<HttpRequestMessage, HttpResponseMessage> script, List<string> requests)
        : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var url = request.RequestUri!;
            if (url.AbsolutePath == "/health/ready")
                return Task.FromResult(new HttpResponseMessage());
            var preference = request.Headers.TryGetValues("Prefer", out var values) ? $" {values.Single()}" : "";
            requests.Add($"{request.Method} {url.Host}{url.PathAndQuery}{preference}");
            return Task.FromResult(script(request));
        }
    }
}
