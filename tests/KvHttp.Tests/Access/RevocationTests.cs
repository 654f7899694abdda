using static KvHttp.Tests.Access.FakeAccess;

namespace KvHttp.Tests.Access;

/// <summary>Requests under way when their API key is removed (401) or narrowed (403).</summary>
public sealed class RevocationTests : IAsyncLifetime
{
    private readonly FakeAccess _access = new();
    private Listener _listener = null!;
    private RawClient _client = null!;

    public static TheoryData<int> Statuses => [401, 403];

    public async Task InitializeAsync()
    {
        _listener = await Listener.StartAsync(_access.Settings);
        _client = await _listener.ConnectAsync();
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _listener.DisposeAsync();
    }

    [Theory]
    [MemberData(nameof(Statuses))]
    public async Task A_long_poll_is_refused(int status)
    {
        await OpenAsync("/v0/watch?id=a/1&seen=none", answer: null);

        Revoke(status);

        Assert.Equal(status, (await _client.ReadAsync()).Status);
        await Eventually.Holds(() => !_listener.Front.Cancelled.IsEmpty, "the watch is cancelled", Eventually.Soon);
    }

    [Theory]
    [MemberData(nameof(Statuses))]
    public async Task A_stream_ends_with_the_reason(int status)
    {
        await OpenAsync("/v0/watch?prefix=a/", new ScriptedRange([Array.Empty<WatchEvent>()]));
        await _client.ReadAsync();

        Revoke(status);

        Assert.Matches($"event: end\ndata: .*\"status\":{status}", await _client.ReadToEndAsync());
    }

    [Theory]
    [MemberData(nameof(Statuses))]
    public async Task A_range_is_cut_off_even_while_its_client_does_not_read(int status)
    {
        Entry[] chunk = [ScriptedRange.Entry("a/1", new string('v', 1 << 16))];
        var range = new ScriptedRange(Enumerable.Repeat(chunk, int.MaxValue));
        await OpenAsync("/v0/entities?start=a/&end=a0", range);
        await _client.ReadAsync();

        Revoke(status);

        await Eventually.Holds(() => range.Ended.Task.IsCompleted, "the range has ended", Eventually.Soon);
        await Assert.ThrowsAnyAsync<IOException>(_client.ReadChunksAsync);
    }

    [Theory]
    [MemberData(nameof(Statuses))]
    public async Task An_upload_is_not_stored(int status)
    {
        await _client.SendAsync(Listener.Request(
            "PUT", "/v0/entity?id=a/1", null, As("writer"), "Content-Length: 1", "Expect: 100-continue"));
        Assert.Equal(100, (await _client.ReadAsync()).Status);

        Revoke(status);
        await _client.SendAsync("v");

        Assert.Equal(status, (await _client.ReadAsync()).Status);
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task A_watch_goes_on_when_its_key_keeps_the_prefix()
    {
        await OpenAsync("/v0/watch?id=a/kept&seen=none", answer: null);

        Revoke(403);
        _listener.Front.Askers.Single().Tell(new Found(ScriptedRange.Entry("a/kept", "new"), 2, 3));

        Assert.Equal("new", (await _client.ReadAsync()).Text);
    }

    private void Revoke(int status) => _access.Replace(status == 401 ? [] : [Reader("writer", "a/kept")]);

    private async Task OpenAsync(string target, object? answer)
    {
        _listener.Front.Answer = _ => answer;
        await _client.SendAsync(Listener.Request("GET", target, null, As("writer")));
        await Eventually.Holds(() => !_listener.Front.Requests.IsEmpty, "the request has arrived");
    }
}
