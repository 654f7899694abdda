using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>What Set and Remove do on nodes of any release. A null value stands for no entry.</summary>
public abstract class CacheWriteTests : IDisposable
{
    protected CacheWriteTests(SharedRing ring)
    {
        var prefix = SharedRing.NewPrefix();
        App = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
        Other = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
    }

    public static TheoryData<string?, string?> Changes { get; } =
        new() { { null, "mine" }, { "old", "mine" }, { "old", null } };

    private protected Application App { get; }

    private protected Application Other { get; }

    public void Dispose()
    {
        App.Dispose();
        Other.Dispose();
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_write_whose_answer_is_lost_succeeds(string? before, string? value)
    {
        await Write(Other, before);
        App.Wire.LoseNextAnswer();
        await Write(App, value);
        Assert.Equal(value, await Other.Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task A_write_that_cannot_be_settled_says_that_its_outcome_is_unknown()
    {
        await Write(Other, "old");
        App.Wire.LoseNextAnswer(meanwhile: () =>
        {
            App.Wire.Always = (_, _) => Interceptor.Refuse();
            return Task.CompletedTask;
        });
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Write(App, "mine"));
    }

    private protected static Task Write(Application app, string? value) =>
        value is null ? app.Cache.RemoveAsync("k") : app.Cache.SetStringAsync("k", value);

    private protected async Task<HttpResponseMessage> Deliver(HttpRequestMessage late)
    {
        using var http = Other.Get<IHttpClientFactory>().CreateClient(KvClient.HttpClientName);
        return await http.SendAsync(late);
    }
}
