using System.Net;
using System.Text.RegularExpressions;
using Akka.Kv.Client;
using Xunit.Abstractions;

namespace KvCluster.Tests.Diagnosis;

/// <summary>Stages each cause in troubleshoot.md, and looks for it with the commands that the page gives.</summary>
[Needs(Need.SlowDisks)]
public sealed class DiagnosisTests(TenantRing ring, ITestOutputHelper output) : IClassFixture<TenantRing>, IDisposable
{
    /// <summary>Makes a queue of a few dozen writes slow on any machine, but not a single write.</summary>
    private static readonly TimeSpan OrdinarySync = TimeSpan.FromMilliseconds(50);

    private Cluster Cluster => ring.Cluster;

    public void Dispose() => Cluster.SlowDisks(TimeSpan.Zero);

    [Fact]
    public async Task A_slow_disk_shows_as_a_wait_for_replicas_with_long_commits()
    {
        const string Traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        using var shop = ring.As("shop");
        shop.DefaultRequestHeaders.Add("traceparent", Traceparent);
        Cluster.SlowDisks(TimeSpan.FromMilliseconds(600));

        Assert.Equal(HttpStatusCode.Created, await Put(shop, "shop/disk", "confidential"));

        var slow = await Slow("--limit", "1");
        Assert.Matches(
            $@"shop \(127.0.0.1\) +put +12 B +201 +\d+ ms +replicas .*\).* {Traceparent} +""shop/disk""", slow);
        Assert.Matches(@"Last commit: \S+ ([6-9]\d\d|\d{4,}) ms", slow);
        Assert.DoesNotContain("confidential", slow + await Slow("-o", "json"));
        await Eventually.Holds(
            () => Cluster[0].Process.Output.Contains("Slow requests in the last 10 s", StringComparison.Ordinal),
            "the log tells of slow requests");
        Assert.DoesNotContain("shop/disk", Cluster.Output);
    }

    [Fact]
    public async Task A_paused_peer_is_the_replica_that_writes_and_listings_wait_for()
    {
        using var shop = ring.As("shop");
        Cluster[2].Pause();
        try
        {
            await Task.WhenAll(Put(shop, "shop/all&ack=3&timeout=3000"), Get(shop, "keys?prefix=shop/&waitForAll=1"));

            var slow = await Slow("--limit", "2");
            var awaited = $@"replicas \d+ ms \({Regex.Escape(Cluster[2].Address)}\)";
            Assert.Matches($@"shop \(127.0.0.1\) +put .* {awaited}", slow);
            Assert.Matches($@"shop \(127.0.0.1\) +list .* {awaited}", slow);
            Assert.Contains($"Missing: {Cluster[2].Address}", slow);
        }
        finally
        {
            Cluster[2].Resume();
        }

        await Eventually.Holds(
            async () => await Put(shop, "shop/all&ack=3") == HttpStatusCode.Created, "the peer is back");
    }

    [Fact]
    public async Task A_flood_waits_for_admission_and_its_client_is_first_in_top()
    {
        using var import = ring.As("import");
        Cluster.SlowDisks(OrdinarySync);

        var (slow, top) = await Under(
            Enumerable.Range(0, 160).Select(caller => (Func<Task>)(() => Put(import, $"import/{caller}"))));

        Assert.Matches(@"import \(127.0.0.1\) +put .* ms +admission ", slow);
        Assert.Matches(@"API KEY\s+\d.* import\r?\n", top);
    }

    [Fact]
    public async Task A_scan_is_first_in_top_with_its_bytes()
    {
        using var reports = ring.As("reports");
        for (var key = 0; key < 30; key++)
            Assert.Equal(HttpStatusCode.Created, await Put(reports, $"reports/{key}", new string('v', 100_000)));

        var (_, top) = await Under([() => Get(reports, "entities?start=reports/&end=reports0")]);

        Assert.Matches(@"KIND +KEY\s+\d.* [KMG]iB +range +""reports/""", top);
        Assert.Matches(@"API KEY\s+\d.* [KMG]iB +127.0.0.1 +reports\r?\n.* shop", top);
    }

    [Fact]
    public async Task A_busy_key_is_named_with_the_client_that_crowds_it()
    {
        using var import = ring.As("import");
        Assert.Equal(HttpStatusCode.Created, await Put(import, "import/hot"));
        Cluster.SlowDisks(OrdinarySync);
        import.DefaultRequestHeaders.Add("If-Match", "*");

        var (slow, top) = await Under(Enumerable.Repeat<Func<Task>>(() => Put(import, "import/hot"), 12));

        Assert.Matches(@"import \(127.0.0.1\) +put .* ms +busy key .*""import/hot""", slow);
        Assert.Contains("\"import/hot\"", top);
    }

    [Fact]
    public async Task A_transaction_waits_for_its_replicas_and_its_rival_for_their_key()
    {
        using var shop = ring.As("shop");
        await Transact(shop, "shop/first");
        Cluster.SlowDisks(TimeSpan.FromMilliseconds(200));

        await Task.WhenAll(Transact(shop, "shop/contested"), Transact(shop, "shop/contested"));

        var slow = await Slow("--limit", "2");
        Assert.Matches(@"transaction .* replicas \d+ ms \(127.*""shop/contested""", slow);
        Assert.Matches(@"transaction .* busy key \d{3,} ms.*""shop/contested""", slow);
    }

    [Fact]
    public async Task A_client_that_leaks_watches_is_named_and_gives_way_and_its_watch_resumes()
    {
        using var leaky = ring.As("leaky");
        using var shop = ring.As("shop");
        using var client = ring.ClientOf("leaky");
        using var patience = new CancellationTokenSource(2 * Eventually.Patience);
        var leaked = await Task.WhenAll(
            Enumerable.Range(1, TenantRing.MaxWatches - 1).Select(_ => Watch(leaky, "leaky/")));
        await using var newest = client.WatchPrefixAsync("leaky/", patience.Token).GetAsyncEnumerator();
        await Next<KvChange.Synced>(newest);
        Assert.Contains("The largest client is \"leaky\", with 8 of the 8", await Kv("status"));

        using var served = await Watch(shop, "shop/none");

        Assert.Equal(HttpStatusCode.OK, served.StatusCode);
        Assert.Matches(@"OPEN WATCHES.*\s+7 +127.0.0.1 +leaky\s+1 +127.0.0.1 +shop", await Kv("top", "--seconds", "1"));
        Assert.Contains("The largest client is leaky, with 8.", Cluster[0].Process.Output);
        await Put(leaky, "leaky/missed");
        Array.ForEach(leaked, watch => watch.Dispose());
        Assert.Equal("leaky/missed", (await Next<KvChange.Put>(newest)).Entry.Key);
    }

    private static async Task<T> Next<T>(IAsyncEnumerator<KvChange> changes)
        where T : KvChange
    {
        do
            Assert.True(await changes.MoveNextAsync(), "the watch has ended");
        while (changes.Current is not T);
        return (T)changes.Current;
    }

    private static Task<HttpResponseMessage> Watch(HttpClient http, string prefix) => http.GetAsync(
        new Uri($"v0/watch?prefix={prefix}", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);

    private static async Task Get(HttpClient http, string target) =>
        (await http.GetAsync(new Uri($"v0/{target}", UriKind.Relative))).Dispose();

    private static async Task<HttpStatusCode> Put(HttpClient http, string query, string value = "v")
    {
        using var body = new StringContent(value);
        using var answer = await http.PutAsync(new Uri($"v0/entity?id={query}", UriKind.Relative), body);
        return answer.StatusCode;
    }

    private static async Task Transact(HttpClient http, string key)
    {
        using var body = new StringContent(
            $$"""{"operations":[{"op":"put","key":"{{key}}","text":"v"}]}""", null, "application/json");
        using var answer = await http.PostAsync(new Uri("v0/transaction", UriKind.Relative), body);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    /// <summary>Runs both commands while the callers repeat their requests, beside a modest tenant's reads.</summary>
    private async Task<(string Slow, string Top)> Under(IEnumerable<Func<Task>> callers)
    {
        using var shop = ring.As("shop");
        using var over = new CancellationTokenSource();
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var load = Task.WhenAll(callers.Append(ReadModestly).Select(Repeat));
        try
        {
            var top = await Kv("top", "--seconds", "3");
            return (await Slow("--limit", "5"), top);
        }
        finally
        {
            await over.CancelAsync();
            await load;
        }

        async Task ReadModestly()
        {
            await Get(shop, "entity?id=shop/k");
            await pace.WaitForNextTickAsync();
        }

        async Task Repeat(Func<Task> request)
        {
            while (!over.IsCancellationRequested)
                await request();
        }
    }

    private Task<string> Slow(params string[] options) => Kv(["slow", .. options]);

    private async Task<string> Kv(params string[] command)
    {
        var said = await ring.Kv(command);
        output.WriteLine(said);
        return said;
    }
}
