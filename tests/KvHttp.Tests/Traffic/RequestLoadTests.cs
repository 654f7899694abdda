using KvHttp.Tests.Access;
using KvHttp.Tests.Batches;
using KvMessages.Sampling;

namespace KvHttp.Tests.Traffic;

/// <summary>A row is written as its name, then reads, writes, refusals and bytes.</summary>
public sealed class RequestLoadTests
{
    [Fact]
    public async Task Requests_and_the_operations_of_batches_count_for_their_keys_and_their_client()
    {
        var load = await SampleAsync(Listener.Settings, async listener =>
        {
            await listener.SendAsync("PUT", "/v0/entity?id=a%2F1", "abc");
            await listener.SendAsync("GET", "/v0/entity?id=a/1");
            await listener.SendAsync("GET", "/v0/entity?id=%ff");
            await listener.SendAsync("GET", "/health/live");
            await listener.PostAsync(Batch.Of("{'op':'get','key':'a/1'}", "{'op':'put','key':'b','value':'aGk='}"));
        });

        Assert.Equal(["key a/1: 2 1 0 9", "key b: 0 1 0 2"], RowsOf(load.Keys));
        Assert.Equal([" 127.0.0.1: 3 2 0 11"], RowsOf(load.Clients));
        Assert.Equal(new LoadCounts(3, 2, 0, 11) { Keys = 4, Surcharge = -LoadCounts.Unit }, load.Total);
    }

    [Theory]
    [InlineData("/v0/entities?start=a", "range")]
    [InlineData("/v0/watch?prefix=a", "watch")]
    public async Task A_stream_counts_as_it_leaves_even_if_it_began_before_the_sample(string target, string kind)
    {
        await using var listener = await Listener.StartAsync();
        var entry = ScriptedRange.Entry("a1", new string('v', 100_000));
        object part = kind == "range" ? new[] { entry } : new WatchEvent[] { new WatchPut(entry) };
        listener.Front.Answer = _ => new ScriptedRange(Enumerable.Repeat(part, int.MaxValue));
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", target));
        await client.ReadAsync();
        var tap = listener.Node.Traffic.Load;

        var load = await Eventually.Holds(
            async () =>
            {
                var sample = tap.Open(TimeSpan.FromHours(1), TimeProvider.System)!;
                for (var read = 0; read < 20; read++)
                    await client.ReadChunkAsync();
                return tap.Close(sample);
            },
            sample => sample.Total.Keys > 0, "a part is counted", Eventually.Patience);

        var (name, counts, _) = Assert.Single(load.Keys.Rows);
        Assert.Equal((new LoadName(kind, "a"), 0), (name, counts.Requests));
        Assert.InRange(counts.Bytes, counts.Keys * 100_000, counts.Keys * 100_010);
        Assert.Equal(counts, Assert.Single(load.Clients.Rows).Counts);
    }

    [Fact]
    public async Task A_listing_counts_its_keys_and_costs_a_scan()
    {
        var load = await SampleAsync(Listener.Settings, listener =>
        {
            listener.Front.Answer =
                _ => ScriptedRange.Of([ScriptedRange.Entry("a", "v")], [ScriptedRange.Entry("b", "v")]);
            return listener.SendAsync("GET", "/v0/keys");
        });

        Assert.Equal((1, 2, 8 * LoadCounts.Unit), (load.Total.Requests, load.Total.Keys, load.Total.Surcharge));
    }

    [Fact]
    public async Task Work_is_what_admission_charges()
    {
        var load = await SampleAsync(Listener.Settings, async listener =>
        {
            await listener.SendAsync("PUT", "/v0/entity?id=plain", "abc");
            await listener.SendAsync("PUT", "/v0/entity?id=ballot", "abc", "If-None-Match: *");
            await listener.PostAsync(Batch.Of("{'op':'put','key':'batched','text':'abc'}"));
            await listener.TransactAsync(Batch.Of("{'op':'put','key':'transacted','text':'abc'}"));
        });

        Assert.Equal(
            [("transacted", 4102), ("ballot", 4099), ("plain", 2051), ("batched", 1027)],
            Ranking.Merge([load.Keys]).Rows.Select(row => (row.Name.Text, (int)row.Counts.Work)));
    }

    [Theory]
    [InlineData("PUT", "/v0/entity?id=k", "key k: 0 1 1 0")]
    [InlineData("GET", "/v0/keys?prefix=a/&after=a/5", "prefix a/: 1 0 1 0")]
    [InlineData("GET", "/v0/keys", "prefix : 1 0 1 0")]
    [InlineData("GET", "/v0/entities?start=a", "range a: 1 0 1 0")]
    [InlineData("GET", "/v0/watch?prefix=a/", "watch a/: 1 0 1 0")]
    [InlineData("GET", "/v0/watch?prefix=", "watch : 1 0 1 0")]
    [InlineData("GET", "/v0/watch?id=k&seen=none", "watch k: 1 0 1 0")]
    public async Task A_request_that_is_refused_before_its_route_counts(string method, string target, string row)
    {
        var load = await SampleAsync(
            Listener.Settings with { MaxInFlightPerClient = 0 },
            listener => listener.SendAsync(method, target, method == "PUT" ? "v" : null));

        Assert.Equal(row, Assert.Single(RowsOf(load.Keys)));
    }

    [Fact]
    public async Task A_refused_batch_counts_by_its_operations_if_it_was_read_and_otherwise_once()
    {
        var read = await SampleAsync(
            Listener.Settings with { Batch = Usual.Batch with { MaxOpen = 0 } },
            listener => listener.PostAsync(Batch.Gets(2)));
        var unread = await SampleAsync(
            Listener.Settings with { MaxInFlightPerClient = 0 }, listener => listener.PostAsync(Batch.Puts(2)));

        Assert.Equal(["key k0: 1 0 1 0", "key k1: 1 0 1 0"], RowsOf(read.Keys));
        Assert.Equal([" 127.0.0.1: 2 0 2 0"], RowsOf(read.Clients));
        Assert.Empty(unread.Keys.Rows);
        Assert.Equal([" 127.0.0.1: 0 1 1 0"], RowsOf(unread.Clients));
    }

    [Fact]
    public async Task A_transaction_counts_as_a_batch_does()
    {
        var body = Batch.Of("{'op':'check','key':'a','ifNoneMatch':'*'}", "{'op':'put','key':'b','value':'aGk='}");

        var load = await SampleAsync(Listener.Settings, async listener =>
        {
            await listener.TransactAsync(body);
            await listener.TransactAsync("{}");
        });

        Assert.Equal(["key a: 1 0 0 0", "key b: 0 1 0 2"], RowsOf(load.Keys));
        Assert.Equal([" 127.0.0.1: 1 2 0 2"], RowsOf(load.Clients));
    }

    [Fact]
    public async Task A_client_is_its_api_key_and_its_address()
    {
        var load = await SampleAsync(new FakeAccess().Settings, async listener =>
        {
            await listener.SendAsync("PUT", "/v0/entity?id=a/1", "v", FakeAccess.As("writer"));
            await listener.SendAsync("GET", "/v0/entity?id=a/1", null, FakeAccess.As("monitor"));
            await listener.SendAsync("GET", "/v0/entity?id=a/1");
        });

        Assert.Equal(
            [" 127.0.0.1: 1 0 0 0", "monitor 127.0.0.1: 1 0 0 0", "writer 127.0.0.1: 0 1 0 1"], RowsOf(load.Clients));
    }

    /// <summary>A request counts after its response, so the listener stops before the sample is read.</summary>
    private static async Task<LoadSample> SampleAsync(HttpSettings settings, Func<Listener, Task> send)
    {
        await using var listener = await Listener.StartAsync(settings);
        var tap = listener.Node.Traffic.Load;
        var sample = tap.Open(TimeSpan.FromHours(1), TimeProvider.System)!;
        await send(listener);
        await listener.Server.StopAsync(Eventually.Patience);
        return tap.Close(sample);
    }

    private static string[] RowsOf(Ranking ranking) =>
    [
        .. ranking.Rows.Select(row => $"{row.Name.Kind} {row.Name.Text}: "
            + $"{row.Counts.Reads} {row.Counts.Writes} {row.Counts.Refused} {row.Counts.Bytes}")
            .Order(StringComparer.Ordinal),
    ];
}
