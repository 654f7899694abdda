using KvHttp.Tests.Access;

namespace KvHttp.Tests.Transactions;

/// <summary>No API key gets in the way of the views of a key with more rights.</summary>
public sealed class ViewRankTests : IAsyncLifetime
{
    private static readonly string[] Callers = ["reader", "writer", "all", "admin"];

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync(
        new FakeAccess().Settings with { TimeProvider = new FakeTimeProvider(), MinDataRate = 0 });

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task A_view_gets_the_rank_of_its_caller_whatever_its_prefix()
    {
        foreach (var caller in Callers)
            await OpenAsync(caller);

        Assert.Equal(
            [ViewRank.Ordinary, ViewRank.Ordinary, ViewRank.ReadsAll, ViewRank.Admin],
            _listener.Front.Requests.Cast<OpenView>().Select(request => request.Rank));
    }

    [Theory]
    [InlineData("1a1fc30134807e32", "204 204 204 204")]
    [InlineData("5a1fc30134807e32", "403 403 204 204")]
    [InlineData("9a1fc30134807e32", "403 403 403 204")]
    [InlineData("ffffffffffffffff", "403 403 403 204")]
    public async Task No_caller_renews_or_closes_the_view_of_a_higher_rank(string id, string expected)
    {
        foreach (var method in new[] { "PUT", "DELETE" })
        {
            var statuses = new List<int>();
            foreach (var caller in Callers)
                statuses.Add((await SendAsync(method, $"id={id}", caller)).Status);
            Assert.Equal(expected, string.Join(' ', statuses));
        }

        Assert.Equal(2 * expected.Split(' ').Count(status => status == "204"), _listener.Front.Requests.Count);
    }

    [Fact]
    public async Task A_crowd_of_lower_ranks_waits_while_an_admin_is_served()
    {
        var front = _listener.Front;
        var store = _listener.Front.Answer;
        front.Answer = request => request is OpenView { Rank: ViewRank.Admin } ? store(request) : null;
        var crowd = Enumerable.Range(0, 6).Select(index => OpenAsync(index < 3 ? "reader" : "all")).ToList();
        await Eventually.Holds(() => front.Requests.Count == 4, "two requests of each rank have started");

        Assert.Equal(201, (await OpenAsync("admin")).Status);

        Assert.Equal(5, front.Requests.Count);
        front.Answer = store;
        foreach (var asker in front.Askers)
            asker.Tell(new ViewOpen(new Version(1)));
        Assert.All(await Task.WhenAll(crowd), response => Assert.Equal(201, response.Status));
    }

    private Task<RawResponse> OpenAsync(string caller) => SendAsync("POST", "prefix=a/", caller);

    private Task<RawResponse> SendAsync(string method, string query, string caller) =>
        _listener.SendAsync(method, $"/v0/view?{query}", null, FakeAccess.As(caller));
}
