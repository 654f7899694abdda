using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Client.Tests.Scripted;

public sealed class OneRingTests
{
    [Fact]
    public async Task URLs_of_two_rings_are_refused_before_anything_is_written_until_they_agree()
    {
        using ScriptedNode one = NodeOf("aa", Reply.Created(1)), two = NodeOf("bb", Reply.Created(1));
        using var kv = Clients.Of(one, two);

        var error = await Assert.ThrowsAsync<KvRefusedException>(() => kv.TryAcquireLeaseAsync("lock"));
        Assert.IsType<KvRefusedException>(Assert.Single(await kv.BatchAsync([KvOperation.Put("k", "v")])).Error);

        Assert.Contains($"2 different rings: aa at {one.Url}; bb at {two.Url}.", error.Message);
        Assert.Empty(one.Requests.Concat(two.Requests));
        two.Ring = "aa";
        await kv.PutAsync("k", "v");
    }

    [Theory]
    [InlineData("bb")]
    [InlineData("none")]
    public async Task A_URL_that_comes_to_lead_elsewhere_is_not_used_even_when_the_ring_is_down(string other)
    {
        using ScriptedNode own = NodeOf("aa", Reply.Created(1)), stray = NodeOf("aa", Reply.Created(2));
        var options = OptionsToFollow(own, stray);
        options.Timeout = TimeSpan.FromSeconds(4);
        using var kv = new KvClient(options);
        await kv.PutAsync("k", "v");
        stray.Ring = other;

        for (var turn = 0; turn < 4; turn++)
            Assert.Equal(new KvVersion(1), await kv.PutAsync("k", "v"));
        Assert.Contains($"another ring ({other})", (await kv.CheckNodesAsync())[1].Problem);
        own.Dispose();

        await Assert.ThrowsAsync<KvUnavailableException>(() => kv.GetAsync("k"));
    }

    [Fact]
    public async Task The_client_follows_when_all_URLs_lead_to_one_new_ring_but_a_listing_does_not_span_both()
    {
        var page = Reply.Of(200, """{"entries":[{"key":"a","version":"0000000000000001"}],"next":"a"}""");
        using ScriptedNode one = NodeOf("aa", page), two = NodeOf("aa", page);
        using var kv = Following(one, two);
        await using var listing = kv.ListKeysAsync().GetAsyncEnumerator();
        await listing.Next();

        one.Ring = two.Ring = "bb";

        Assert.Contains("was replaced", (await Assert.ThrowsAsync<KvUnavailableException>(listing.Next)).Message);
        Assert.Equal("a", (await kv.ListKeysAsync().FirstAsync()).Key);
    }

    [Fact]
    public async Task The_client_follows_to_a_new_ring_although_a_URL_has_never_answered()
    {
        using var live = NodeOf("aa", Reply.NotFound);
        var dead = NodeOf("aa", Reply.NotFound);
        using var kv = Following(dead, live);
        dead.Dispose();
        await kv.GetAsync("k");

        live.Ring = "bb";

        Assert.Null(await kv.GetAsync("k"));
    }

    [Fact]
    public async Task The_client_gives_up_the_last_URL_of_its_ring_only_after_a_whole_timeout()
    {
        var last = NodeOf("aa", Reply.NotFound);
        using ScriptedNode one = NodeOf("aa", Reply.NotFound), two = NodeOf("aa", Reply.NotFound);
        var options = OptionsToFollow(one, two, last);
        options.Timeout = TimeSpan.FromSeconds(4);
        using var kv = new KvClient(options);
        await kv.GetAsync("k");

        last.Dispose();
        one.Ring = two.Ring = "bb";

        await Assert.ThrowsAsync<KvUnavailableException>(() => kv.GetAsync("k"));
        await Eventually.Holds(
            async () => await Record.ExceptionAsync(() => kv.GetAsync("k")) is null, "the client follows");
    }

    [Fact]
    public async Task A_prefix_watch_starts_over_in_a_new_ring()
    {
        using var node = NodeOf("aa", Reply.Events("event: synced\nid: 7\ndata: {}\n\n") with { Closes = true });
        using var kv = Following(node);
        var watch = kv.WatchPrefixAsync("").GetAsyncEnumerator();
        await watch.Next();

        node.Ring = "bb";
        _ = watch.Next();

        await Eventually.Holds(
            () => node.Requests.Skip(1).Any(request => !request.Headers.ContainsKey("Last-Event-ID")), "a new start");
    }

    [Fact]
    public async Task A_lease_is_lost_when_its_client_follows_to_a_new_ring()
    {
        using var node = NodeOf("aa", Reply.Created(1));
        using var kv = Following(node);
        var lease = await kv.AcquireLeaseAsync("lock", new() { Duration = TimeSpan.FromHours(1) });

        node.Ring = "bb";
        await kv.PutAsync("k", "v");

        await lease.Lost.Cancelled();
    }

    [Fact]
    public async Task A_short_run_of_answers_from_another_ring_does_not_move_the_client_however_long_it_takes()
    {
        using var balancer = NodeOf("aa", Reply.Created(1));
        var time = new FakeTimeProvider();
        var options = OptionsToFollow(balancer);
        options.TimeProvider = time;
        using var kv = new KvClient(options);
        await kv.PutAsync("k", "v");

        for (var turn = 1; turn <= 100; turn++)
        {
            balancer.Ring = turn % 20 == 0 ? "aa" : "bb";
            time.Advance(TimeSpan.FromSeconds(1));
            Assert.Equal(balancer.Ring == "aa", (await kv.CheckNodesAsync())[0].IsReady);
        }
    }

    [Fact]
    public async Task By_default_the_client_stays_with_its_ring_and_says_what_to_do()
    {
        using var node = NodeOf("aa", Reply.Created(1));
        var options = Clients.OptionsFor(node);
        options.Timeout = TimeSpan.FromSeconds(4);
        using var kv = new KvClient(options);
        await kv.PutAsync("k", "v");

        node.Ring = "bb";

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => kv.PutAsync("k", "v"));
        Assert.Contains("restart this program, or turn on its client's FollowNewRing", error.Message);
        node.Ring = "aa";
        await kv.PutAsync("k", "v");
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("false", false)]
    public void A_copy_follows_by_default_unless_that_was_turned_off(string? setting, bool follows)
    {
        using var configuration = new ConfigurationManager { ["Nodes"] = "http://a", ["FollowNewRing"] = setting };
        var options = new KvClientOptions().Read(configuration);

        var copy = options.FollowingByDefault();

        Assert.Equal((false, follows), (options.FollowNewRing, copy.FollowNewRing));
        Assert.Equal(options.Nodes, copy.Nodes);
    }

    [Theory]
    [InlineData("http://a", null, false)]
    [InlineData("http://a", "true", true)]
    [InlineData("http://a;FollowNewRing=false", "true", false)]
    public void A_named_connection_follows_if_an_AppHost_says_so(string text, string? property, bool follows)
    {
        using var configuration = new ConfigurationManager
        {
            ["ConnectionStrings:orders-kv"] = text,
            ["ORDERS_KV_FOLLOWNEWRING"] = property,
        };

        Assert.Equal(follows, new KvClientOptions().ReadConnectionString(configuration, "orders-kv").FollowNewRing);
    }

    private static KvClient Following(params ScriptedNode[] nodes) => new(OptionsToFollow(nodes));

    private static KvClientOptions OptionsToFollow(params ScriptedNode[] nodes) =>
        Clients.OptionsFor(nodes).FollowingByDefault();

    private static ScriptedNode NodeOf(string ring, Reply reply) =>
        new(reply) { Ring = ring, Readiness = Reply.Of(200) };
}
