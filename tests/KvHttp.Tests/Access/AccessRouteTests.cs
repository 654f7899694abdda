using static KvHttp.Tests.Access.FakeAccess;

namespace KvHttp.Tests.Access;

public sealed class AccessRouteTests
{
    private const string Everything = """{"read":[""],"write":[""],"monitor":true,"admin":true}""";

    [Theory]
    [InlineData("idle", """{"read":[],"write":[],"monitor":false,"admin":false}""")]
    [InlineData("monitor", """{"read":[],"write":[],"monitor":true,"admin":false}""")]
    [InlineData("reader", """{"read":["a/"],"write":[],"monitor":false,"admin":false}""")]
    [InlineData("writer", """{"read":["a/"],"write":["a/"],"monitor":false,"admin":false}""")]
    [InlineData("admin", Everything)]
    public async Task A_caller_learns_its_own_rights(string caller, string rights)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);

        Assert.Equal(rights, (await listener.SendAsync("GET", "/v0/access", null, As(caller))).Text);
    }

    [Fact]
    public async Task A_node_without_API_keys_allows_everything()
    {
        await using var listener = await Listener.StartAsync();

        Assert.Equal(Everything, (await listener.SendAsync("GET", "/v0/access")).Text);
    }

    [Fact]
    public async Task A_node_that_does_not_enforce_its_API_keys_allows_everything()
    {
        var access = new FakeAccess();
        var lenient = access.Settings.Secure! with { Enforce = false };
        await using var listener = await Listener.StartAsync(access.Settings with { Secure = lenient });

        Assert.Equal(Everything, (await listener.SendAsync("GET", "/v0/access", null, As("reader"))).Text);
    }
}
