using System.Net;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>Set and Remove on nodes that know windows. A null value stands for no entry.</summary>
[Collection(nameof(SharedRing))]
public sealed class TimelyWriteTests : IDisposable
{
    private readonly Application _app;
    private readonly Application _other;

    public TimelyWriteTests(SharedRing ring)
    {
        var prefix = SharedRing.NewPrefix();
        _app = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
        _other = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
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
    public async Task A_write_is_one_request_and_reads_nothing(string? before, string? value)
    {
        await Write(_other, before);
        var reads = 0;
        _app.Wire.Always = (request, send) =>
        {
            if (request.Method == HttpMethod.Get && request.RequestUri!.AbsolutePath == "/v0/entity")
                Interlocked.Increment(ref reads);
            return send();
        };
        await Write(_app, value);

        Assert.Equal((1, 0), (_app.Wire.Writes, reads));
        Assert.Equal(value, await _other.Cache.GetStringAsync("k"));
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
    [InlineData("mine", "later")]
    [InlineData("mine", null)]
    [InlineData(null, "later")]
    public async Task A_lost_write_is_repeated_and_does_no_harm_when_it_arrives_late(string? value, string? later)
    {
        await Write(_other, "old");
        var lost = _app.Wire.LoseNextWrite();
        await Write(_app, value);
        Assert.Equal(value, await _other.Cache.GetStringAsync("k"));

        await Write(_other, later);
        using var http = _other.Get<IHttpClientFactory>().CreateClient(KvClient.HttpClientName);
        using var answer = await http.SendAsync(await lost);
        Assert.Equal(HttpStatusCode.PreconditionFailed, answer.StatusCode);
        Assert.True(answer.Headers.Contains("Kv-Version-Time"));
        Assert.Equal(later, await _other.Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task A_repeat_begins_where_the_window_of_the_lost_write_ends()
    {
        var lost = _app.Wire.LoseNextWrite();
        var tags = new List<string?>();
        _app.Wire.Always = (request, send) =>
        {
            if (Interceptor.IsWrite(request))
                tags.Add(Interceptor.WindowOf(request));
            return send();
        };
        await Write(_app, "mine");

        var end = Interceptor.WindowOf(await lost)!.Trim('"').Split('-')[2];
        Assert.StartsWith($"\"between-{end}-", tags[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_write_that_cannot_be_settled_says_that_its_outcome_is_unknown()
    {
        _app.Wire.LoseNextAnswer(meanwhile: () =>
        {
            _app.Wire.Always = (_, _) => Interceptor.Refuse();
            return Task.CompletedTask;
        });
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Write(_app, "mine"));
    }

    [Fact]
    public async Task A_value_that_is_too_large_does_not_leave_the_old_one()
    {
        await Write(_other, "old");
        await Assert.ThrowsAsync<KvRefusedException>(() => _app.Cache.SetAsync("k", new byte[1 << 20]));
        Assert.Null(await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [InlineData("later")]
    [InlineData(null)]
    public async Task A_late_conditional_write_does_not_undo_a_timely_one(string? later)
    {
        _app.Wire.HasOlderNodes = true;
        _app.Wire.LetPass(1);
        var lost = _app.Wire.LoseNextWrite(meanwhile: () => Write(_other, "between"));
        await Write(_app, "mine");
        Assert.Equal("between", await _other.Cache.GetStringAsync("k"));

        await Write(_other, later);
        using var http = _other.Get<IHttpClientFactory>().CreateClient(KvClient.HttpClientName);
        (await http.SendAsync(await lost)).Dispose();
        Assert.Equal(later, await _other.Cache.GetStringAsync("k"));
    }

    private static Task Write(Application app, string? value) =>
        value is null ? app.Cache.RemoveAsync("k") : app.Cache.SetStringAsync("k", value);
}
