using KvHttp.Tests.Audit;
using KvMessages.Access;
using static KvHttp.Tests.Access.FakeAccess;

namespace KvHttp.Tests.Access;

/// <summary>Every way of refusing an expired API key gives the date.</summary>
public sealed class ExpiredKeyTests
{
    private const string Reason = "the API key expired on 1970-01-01 00:00:00Z";

    private static readonly ApiKey Expired = new("admin") { Admin = true, Expires = DateTimeOffset.UnixEpoch };

    private readonly FakeAccess _access = new();

    [Fact]
    public async Task A_connection_that_was_approved_is_refused()
    {
        await using var listener = await Listener.StartAsync(_access.Settings);
        using var client = await listener.ConnectAsync();
        var request = Listener.Request("PUT", "/v0/entity?id=a", "v", As("admin"));
        await client.SendAsync(request);
        Assert.Equal(201, (await client.ReadAsync()).Status);

        _access.Replace(Expired);
        await client.SendAsync(request);

        var answer = await client.ReadAsync();
        Assert.Equal((401, "Bearer"), (answer.Status, answer["WWW-Authenticate"]));
        Assert.Contains(Reason, answer.Text);
        Assert.Contains("missing or unknown", (await listener.SendAsync("GET", "/metrics", null, As("other"))).Text);
    }

    [Fact]
    public async Task The_audit_record_of_the_refusal_names_the_api_key()
    {
        await using var listener = await AuditedListener.StartAsync(writes: [""], reads: [], _access.Settings);
        _access.Replace(Expired);

        await listener.SendAsync("PUT", "/v0/entity?id=a", "v", As("admin"));
        await listener.SendAsync("PUT", "/v0/entity?id=b", "v", As("other"));

        Assert.Equal(["admin a refused 401", "b refused 401"], listener.Records("apiKey key outcome status"));
    }

    [Fact]
    public async Task An_upload_under_way_is_not_stored()
    {
        await using var listener = await Listener.StartAsync(_access.Settings);
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request(
            "PUT", "/v0/entity?id=a", null, As("admin"), "Content-Length: 1", "Expect: 100-continue"));
        Assert.Equal(100, (await client.ReadAsync()).Status);

        _access.Replace(Expired);
        await client.SendAsync("v");

        Assert.Contains(Reason, (await client.ReadAsync()).Text);
        Assert.Empty(listener.Front.Requests);
    }

    [Fact]
    public async Task An_open_stream_ends()
    {
        await using var listener = await Listener.StartAsync(_access.Settings);
        using var client = await listener.ConnectAsync();
        listener.Front.Answer = _ => new ScriptedRange([Array.Empty<WatchEvent>()]);
        await client.SendAsync(Listener.Request("GET", "/v0/watch?prefix=a/", null, As("admin")));
        await client.ReadAsync();

        _access.Replace(Expired);

        Assert.Matches($"event: end\ndata: .*{Reason}", await client.ReadToEndAsync());
    }
}
