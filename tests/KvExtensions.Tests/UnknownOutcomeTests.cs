using System.Net;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>What Set and Remove do without an answer, on older nodes. A null value stands for no entry.</summary>
[Collection(nameof(SharedRing))]
public sealed class UnknownOutcomeTests : IDisposable
{
    private readonly Application _app;
    private readonly Application _other;

    public UnknownOutcomeTests(SharedRing ring)
    {
        var prefix = SharedRing.NewPrefix();
        _app = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
        _other = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
        _app.Wire.HasOlderNodes = true;
    }

    public static TheoryData<string?, string?> Changes { get; } =
        new() { { null, "mine" }, { "old", "mine" }, { "old", null } };

    public void Dispose()
    {
        _app.Dispose();
        _other.Dispose();
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_write_whose_answer_is_lost_succeeds(string? before, string? value)
    {
        await Write(_other, before);
        _app.Wire.LoseNextAnswer();
        await Write(_app, value);
        Assert.Equal(value, await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_write_whose_answer_is_lost_is_not_repeated_over_a_later_one(string? before, string? value)
    {
        await Write(_other, before);
        _app.Wire.LoseNextAnswer(meanwhile: () => Write(_other, "later"));
        await Write(_app, value);
        Assert.Equal("later", await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_lost_write_is_repeated_and_does_no_harm_when_it_arrives_late(string? before, string? value)
    {
        await Write(_other, before);
        var lost = _app.Wire.LoseNextWrite();
        await Write(_app, value);
        Assert.Equal(value, await _other.Cache.GetStringAsync("k"));

        await Write(_app, "later");
        using var answer = await Deliver(await lost);
        Assert.Equal(HttpStatusCode.PreconditionFailed, answer.StatusCode);
        Assert.Equal("later", await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task No_write_of_a_creating_set_brings_the_entry_back_when_it_arrives_after_a_remove(int passed)
    {
        _app.Wire.LetPass(passed);
        var lost = _app.Wire.LoseNextWrite();
        await Write(_app, "mine");
        Assert.Equal("mine", await _other.Cache.GetStringAsync("k"));
        await Write(_other, null);

        (await Deliver(await lost)).Dispose();
        Assert.Null(await _other.Cache.GetStringAsync("k"));
        await Write(_other, "later");
        Assert.Equal("later", await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [InlineData(null, 1)]
    [InlineData("old", 0)]
    public async Task A_set_whose_answer_is_lost_is_not_repeated_after_a_remove(string? before, int passed)
    {
        await Write(_other, before);
        _app.Wire.LetPass(passed);
        _app.Wire.LoseNextAnswer(meanwhile: async () =>
        {
            Assert.Equal("mine", await _other.Cache.GetStringAsync("k"));
            await Write(_other, null);
        });
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Write(_app, "mine"));
        Assert.Null(await _other.Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task A_set_is_repeated_if_it_was_refused_because_the_entry_that_it_read_is_gone()
    {
        await Write(_other, "old");
        _app.Wire.BeforeNextWrite(() => Write(_other, null));
        await Write(_app, "mine");
        Assert.Equal("mine", await _other.Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task A_write_that_cannot_be_settled_says_that_its_outcome_is_unknown()
    {
        await Write(_other, "old");
        _app.Wire.LoseNextAnswer(meanwhile: () =>
        {
            _app.Wire.Always = (_, _) => Interceptor.Refuse();
            return Task.CompletedTask;
        });
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Write(_app, "mine"));
    }

    private static Task Write(Application app, string? value) =>
        value is null ? app.Cache.RemoveAsync("k") : app.Cache.SetStringAsync("k", value);

    private async Task<HttpResponseMessage> Deliver(HttpRequestMessage late)
    {
        using var http = _other.Get<IHttpClientFactory>().CreateClient(KvClient.HttpClientName);
        return await http.SendAsync(late);
    }
}
