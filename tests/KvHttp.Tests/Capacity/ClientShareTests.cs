using System.Net;

namespace KvHttp.Tests.Capacity;

public sealed class ClientShareTests
{
    private static readonly Written Done = new(new Version(1), 2, 3);

    [Theory, Needs(Need.Ipv6)]
    [InlineData("PUT", "/v0/entity?id=c", "not-applied")]
    [InlineData("GET", "/v0/entity?id=c", null)]
    [InlineData("GET", "/v0/entities?start=c", null)]
    public async Task A_client_over_its_limit_gets_429_while_others_are_served(
        string method, string target, string? outcome)
    {
        await using var listener =
            await Listener.StartAsync(Listener.Settings with { MaxInFlightPerClient = 2, Host = "localhost" });
        var front = listener.Front;
        front.Answer = _ => null;
        using var first = await listener.ConnectAsync();
        using var second = await listener.ConnectAsync();
        await first.SendAsync(Listener.Request("PUT", "/v0/entity?id=a&timeout=20000", "v"));
        await second.SendAsync(Listener.Request("PUT", "/v0/entity?id=b&timeout=20000", "v"));
        await Eventually.Holds(() => front.Requests.Count == 2, "both requests reached the front");

        var refused = await listener.SendAsync(method, target, method == "PUT" ? "v" : null);

        Assert.Equal((429, "1"), (refused.Status, refused["Retry-After"]));
        Assert.Equal(
            outcome, refused.Problem().TryGetProperty("outcome", out var told) ? told.GetString() : null);
        Assert.Equal(2, front.Requests.Count);
        Assert.Equal(200, (await listener.SendAsync("GET", "/health/live")).Status);

        front.Answer = _ => Done;
        using var other = await listener.ConnectAsync(IPAddress.IPv6Loopback);
        await other.SendAsync(Listener.Request("PUT", "/v0/entity?id=d", "v"));
        Assert.Equal(201, (await other.ReadAsync()).Status);

        foreach (var asker in front.Askers)
            asker.Tell(Done);
        Assert.Equal(201, (await first.ReadAsync()).Status);
        Assert.Equal(201, (await second.ReadAsync()).Status);
        Assert.Equal(201, (await listener.SendAsync("PUT", "/v0/entity?id=e", "v")).Status);
    }
}
