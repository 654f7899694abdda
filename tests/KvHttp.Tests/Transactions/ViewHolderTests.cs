using KvHttp.Tests.Access;

namespace KvHttp.Tests.Transactions;

public sealed class ViewHolderTests
{
    [Theory]
    [InlineData(new[] { 1, 2, 3, 9 }, "because 4 are open. The largest holder that this node knows is reader, with 2.")]
    [InlineData(new[] { 3, 9 }, "because 2 are open. The largest holder that this node knows is all, with 1.")]
    [InlineData(new[] { 8, 9 }, "because 2 are open. They belong to followers, or to clients of other nodes")]
    public async Task A_refusal_names_the_holder_of_the_views_in_its_way_only_in_the_log(int[] inTheWay, string line)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        foreach (var (caller, id) in new[] { ("reader", 1UL), ("reader", 2UL), ("all", 3UL) })
        {
            listener.Front.Answer = _ => new ViewOpen(new Version(id));
            Assert.Equal(201, (await OpenAsync(listener, caller)).Status);
        }

        listener.Front.Answer = _ => new Unavailable("Too many views", TimeSpan.FromSeconds(1))
        {
            Views = Array.ConvertAll(inTheWay, id => new Version((ulong)id)),
        };
        var refusals = new[] { await OpenAsync(listener, "writer"), await OpenAsync(listener, "writer") };

        Assert.All(refusals, refusal => Assert.DoesNotContain("reader", refusal.Problem().ToString()));
        Assert.Contains($"Refused a view to writer (1 so far), {line}", Assert.Single(listener.Log.Lines));
        Assert.DoesNotContain(listener.Front.Requests, request => request is CloseView);
    }

    private static Task<RawResponse> OpenAsync(Listener listener, string caller) =>
        listener.SendAsync("POST", "/v0/view?prefix=a/", null, FakeAccess.As(caller));
}
