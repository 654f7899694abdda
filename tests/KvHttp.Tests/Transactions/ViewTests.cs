using KvHttp.Tests.Access;

namespace KvHttp.Tests.Transactions;

public sealed class ViewTests : IAsyncLifetime
{
    private const string Id = "00000000000000ab";

    private static readonly Version View = new(0xab);

    private readonly MemoryBudget _budget = new(64 << 20);
    private Listener _listener = null!;

    public async Task InitializeAsync() =>
        _listener = await Listener.StartAsync(adapt: node => node with { Memory = _budget });

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task A_view_is_opened_renewed_and_closed()
    {
        _listener.Front.Answer = request => request is CloseView ? new ViewClosed() : new ViewOpen(View);

        var opened = await _listener.SendAsync("POST", "/v0/view?prefix=a%2F");
        var renewed = await _listener.SendAsync("PUT", $"/v0/view?id={Id}&timeout=20000");
        var closed = await _listener.SendAsync("DELETE", $"/v0/view?id={Id}");

        Assert.Equal((201, 204, 204), (opened.Status, renewed.Status, closed.Status));
        Assert.Equal($"{{\"view\":\"{Id}\"}}", opened.Text);
        var requests = _listener.Front.Requests.ToArray();
        Assert.Equal("a/", $"{Assert.IsType<OpenView>(requests[0]).Prefix}");
        Assert.Equal(View, Assert.IsType<RenewView>(requests[1]).Id);
        Assert.Equal(View, Assert.IsType<CloseView>(requests[2]).Id);
        Assert.Equal([10.0, 20.0, 10.0], requests.Select(request => request.Timeout.TotalSeconds));
    }

    [Theory]
    [InlineData(false, "none")]
    [InlineData(true, null)]
    public async Task A_page_denies_transactions_only_if_its_scan_has_not_learned_of_any(bool learns, string? header)
    {
        var uses = false;
        await using var listener = await Listener.StartAsync(ring: Usual.Ring with { UsesTransactions = () => uses });
        listener.Front.Answer = _ =>
        {
            uses = learns;
            return ScriptedRange.Of([ScriptedRange.Entry("a", "")]);
        };

        Assert.Equal(header, (await listener.SendAsync("GET", "/v0/keys"))["Kv-Transactions"]);
    }

    [Fact]
    public async Task Only_the_view_of_a_backup_is_for_a_save()
    {
        await _listener.SendAsync("POST", "/v0/view");
        await _listener.SendAsync("POST", "/v0/view?backup=1");

        Assert.Equal(
            [ViewPurpose.Listing, ViewPurpose.Save],
            _listener.Front.Requests.Cast<OpenView>().Select(open => open.Purpose));
    }

    [Theory]
    [InlineData("POST", "/v0/view?prefix=%C3", "prefix")]
    [InlineData("POST", $"/v0/view?id={Id}", "id")]
    [InlineData("POST", "/v0/view?timeout=30001", "timeout")]
    [InlineData("PUT", "/v0/view", "id")]
    [InlineData("DELETE", "/v0/view?id=ab", "id")]
    [InlineData("DELETE", $"/v0/view?id={Id}&id={Id}", "id")]
    [InlineData("GET", "/v0/keys?view=", "view")]
    [InlineData("GET", "/v0/keys?images=1", "images")]
    [InlineData("GET", "/v0/watch?id=a&seen=none&backup=1", "backup")]
    [InlineData("GET", "/v0/keys?view=000000000000000g", "view")]
    [InlineData("GET", $"/v0/keys?view={Id}&delimiter=/", "delimiter")]
    [InlineData("DELETE", $"/v0/keys?prefix=a&view={Id}", "view")]
    public async Task A_bad_parameter_is_named_and_nothing_is_done(string method, string target, string parameter)
    {
        var response = await _listener.SendAsync(method, target);

        Assert.Equal(parameter, response.Problem().GetProperty("parameter").GetString());
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task A_web_page_opens_a_view_only_with_a_request_that_needs_a_preflight()
    {
        const string Origin = "Origin: http://other.example";

        Assert.Equal(415, (await _listener.SendAsync("POST", "/v0/view", null, Origin)).Status);
        Assert.Equal("POST, PUT, DELETE", (await _listener.SendAsync("OPTIONS", "/v0/view", null, Origin))["Allow"]);
        Assert.Empty(_listener.Front.Requests);
        Assert.Equal(201, (await _listener.SendAsync("POST", "/v0/view", null, Origin, Batches.Batch.Json)).Status);
    }

    [Theory]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    public async Task Only_readers_of_its_prefix_may_renew_or_close_a_view(string method)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        var store = listener.Front.Answer;
        listener.Front.Answer = request => MayRead(request) ? store(request) : new ViewForbidden();

        var statuses = new List<int>();
        foreach (var caller in new[] { "reader", "writer", "other" })
            statuses.Add((await listener.SendAsync(method, $"/v0/view?id={Id}", null, FakeAccess.As(caller))).Status);

        Assert.Equal([204, 204, 403], statuses);
        // The store may still ask after the response.
        Assert.Equal([true, true, false], listener.Front.Requests.Select(MayRead));

        static bool MayRead(ClientRequest request) =>
            (request is RenewView renewal ? renewal.MayRead : ((CloseView)request).MayRead)(KeyPrefix.Of("a/b"));
    }

    [Fact]
    public async Task A_page_names_its_view_skips_empty_chunks_and_is_charged_twice()
    {
        var charges = new List<long>();
        _listener.Front.Answer = _ =>
        {
            charges.Add(_budget.Used);
            return ScriptedRange.Of([], [ScriptedRange.Entry("a", "")], []);
        };

        var plain = await _listener.SendAsync("GET", "/v0/keys");
        await Eventually.Holds(() => _budget.Used == 0, "the memory is returned");
        var page = await _listener.SendAsync("GET", $"/v0/keys?view={Id}");

        Assert.Equal("""{"entries":[{"key":"a","version":"1a1fc30134807e32"}]}""", page.Text);
        Assert.Equal(Id, page["Kv-View"]);
        Assert.Null(plain["Kv-View"]);
        Assert.Equal(View, Assert.IsType<RangeEntities>(_listener.Front.Requests.Last()).Listing!.View);
        Assert.Equal(2 * charges[0], charges[1]);
    }

    [Theory]
    [InlineData(false, "[]")]
    [InlineData(true, """["b"]""")]
    public async Task A_page_of_images_always_has_the_list_of_absent_keys(bool hasAbsent, string absent)
    {
        var value = ScriptedRange.Entry("a", "");
        _listener.Front.Answer =
            _ => ScriptedRange.Of([value], hasAbsent ? [ScriptedRange.Entry("b", "").Expire()] : []);

        var page = await _listener.SendAsync("GET", $"/v0/keys?view={Id}&images=1");

        Assert.Equal($$"""{"entries":[{"key":"a","version":"1a1fc30134807e32"}],"absent":{{absent}}}""", page.Text);
        var request = Assert.IsType<RangeEntities>(_listener.Front.Requests.Single());
        Assert.Equal((true, false), (request.Listing!.ImagesOnly, request.WaitsForAll));
    }

    [Fact]
    public async Task The_views_of_a_backup_have_the_rank_of_its_caller()
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        listener.Front.Answer = _ => new Unavailable("it is only a test", TimeSpan.Zero);

        foreach (var caller in new[] { "reader", "all", "admin" })
            await listener.SendAsync("GET", "/v0/watch?prefix=a/&backup=1", null, FakeAccess.As(caller));

        Assert.Equal(
            [ViewRank.Ordinary, ViewRank.ReadsAll, ViewRank.Admin],
            listener.Front.Requests.Cast<WatchPrefix>().Select(watch => watch.FollowerRank));
    }

    [Theory]
    [InlineData(410)]
    [InlineData(400)]
    public async Task A_closed_or_narrower_view_fails_the_page_even_after_its_first_chunk(int status)
    {
        ClientReply end = status == 410 ? new ViewClosed() : new OutsideView();
        _listener.Front.Answer = _ => new ScriptedRange([new[] { ScriptedRange.Entry("a", "") }, end]);

        var response = await _listener.SendAsync("GET", $"/v0/keys?view={Id}");

        Assert.Equal(status, response.Problem().GetProperty("status").GetInt32());
        Assert.Null(response["Kv-View"]);
    }

    [Fact]
    public async Task A_vetoed_view_is_a_closed_one_that_says_why()
    {
        _listener.Front.Answer = _ => new ViewVetoed();

        var response = await _listener.SendAsync("GET", $"/v0/keys?view={Id}");

        Assert.Equal(410, response.Status);
        Assert.EndsWith(":view-closed", response.Problem().GetProperty("type").GetString());
        Assert.Contains("too many nodes were down", response.Problem().GetProperty("detail").GetString());
    }
}
