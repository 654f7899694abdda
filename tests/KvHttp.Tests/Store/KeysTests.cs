namespace KvHttp.Tests.Store;

public sealed class KeysTests : IAsyncLifetime
{
    private readonly MemoryBudget _budget = new(16 << 20);
    private Listener _listener = null!;

    public async Task InitializeAsync()
    {
        _listener = await Listener.StartAsync(adapt: node => node with { Memory = _budget });
        _listener.Front.Answer = _ => ScriptedRange.Of();
    }

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task A_page_joins_its_chunks_and_shows_tags_expiries_and_the_next_key()
    {
        var lifted = Entry.Put(Key.Of("b\r\n\"é"), new(1), default, expiresAt: 5).Lift(new(2));
        var last = new RangeChunk([lifted], IsLast: true, ActorRefs.Nobody, 2, 3) { Next = Key.Of("c") };
        _listener.Front.Answer = _ => new ScriptedRange([new[] { ScriptedRange.Entry("a", "hi") }, last]);

        var answer = await Get("values=1");

        Assert.Equal(("application/json; charset=utf-8", "2/3"), (answer["Content-Type"], answer["Kv-Acks"]));
        Assert.Equal(
            """{"entries":[{"key":"a","version":"1a1fc30134807e32","value":"aGk="},"""
                + """{"key":"b\r\n\"é","version":"0000000000000001","expiresAt":5,"value":""}],"next":"c"}""",
            answer.Text);
        Assert.DoesNotContain("value", (await Get("")).Text);
    }

    [Theory]
    [InlineData("prefix=&after=", "\0", false, null)]
    [InlineData("prefix=b&after=a", "b", false, "c")]
    [InlineData("prefix=b&after=b", "b", true, "c")]
    [InlineData("prefix=b&after=x", "c", false, "c")]
    public async Task A_page_never_leaves_its_prefix(string query, string start, bool afterStart, string? end)
    {
        Assert.Equal("""{"entries":[]}""", (await Get(query)).Text);

        var asked = _listener.OnlyRequest<RangeEntities>();
        Assert.Equal((start, end, 100), ($"{asked.Start}", asked.End?.ToString(), asked.Limit));
        Assert.Equal(new ListingPage(afterStart, KeysOnly: true), asked.Listing);
    }

    [Fact]
    public async Task Folders_are_listed_apart_exactly_with_a_delimiter_and_entries_have_their_sizes()
    {
        Assert.Equal("""{"entries":[],"folders":[]}""", (await Get("delimiter=/")).Text);
        Assert.Equal("""{"entries":[]}""", (await Get("delimiter=")).Text);
        Entry[] entries = [ScriptedRange.Entry("é/a/b/c", ""), ScriptedRange.Entry("é/b", "")];
        var last = new RangeChunk(entries, IsLast: true, ActorRefs.Nobody, 2, 3) { Sizes = [1, 7] };
        _listener.Front.Answer = _ => new ScriptedRange([last]);

        Assert.Equal(
            """{"entries":[{"key":"é/b","version":"1a1fc30134807e32","size":7}],"folders":["é/a/"]}""",
            (await Get("prefix=%C3%A9/&delimiter=/&sizes=1")).Text);
    }

    [Fact]
    public async Task A_bad_parameter_is_named_and_nothing_is_read()
    {
        string[] queries =
        [
            "limit=0", "limit=1001", "limit=", "values=yes", "prefix=%C3", "prefix=&prefix=a", "after=%ED%A0%80",
            "after=%", "delimiter=%C3", "sizes=2", "prefix=" + new string('k', Key.MaxBytes + 1),
        ];

        foreach (var query in queries)
            Assert.Equal(query.Split('=')[0], (await Get(query)).Problem().GetProperty("parameter").GetString());
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task A_failure_after_the_first_chunk_is_an_error_and_not_a_short_page()
    {
        _listener.Front.Answer = _ => new ScriptedRange(
            [new[] { ScriptedRange.Entry("a", "") }, new NotEnoughReplicas(2, 1, 3, false, "node-b is down")]);

        Assert.Equal(504, (await Get("")).Status);
    }

    [Fact]
    public async Task A_page_is_charged_to_the_memory_budget_until_it_is_sent()
    {
        using (var others = _budget.Lease())
        {
            others.Resize(10 << 20);
            Assert.Equal(503, (await Get("values=1")).Status);
            Assert.Equal(200, (await Get("values=0")).Status);
        }

        await Eventually.Holds(() => _budget.Used == 0, "the memory is returned", Eventually.Soon);
    }

    private Task<RawResponse> Get(string query) => _listener.SendAsync("GET", "/v0/keys?" + query);
}
