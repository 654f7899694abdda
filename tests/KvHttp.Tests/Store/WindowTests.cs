namespace KvHttp.Tests.Store;

/// <summary>Plain writes with <c>If-Match: "between-AFTER-UNTIL"</c>.</summary>
public sealed class WindowTests : IAsyncLifetime
{
    private const string Target = "/v0/entity?id=k";
    private const string Window = "If-Match: \"between-5-70\"";

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData("PUT", "v", 201)]
    [InlineData("DELETE", null, 202)]
    public async Task A_window_makes_a_plain_write_that_tells_its_version(string method, string? body, int status)
    {
        var answer = await _listener.SendAsync(method, Target, body, Window);

        var request = Assert.Single(_listener.Front.Requests);
        Assert.Equal((new StampWindow(5, 70), false), (request.Window, request.NeedsBallot));
        Assert.Equal((status, "\"0e8d4a5100000001\""), (answer.Status, answer["ETag"]));
    }

    [Theory]
    [InlineData("PUT", "v")]
    [InlineData("DELETE", null)]
    public async Task A_write_that_misses_its_window_tells_the_time_and_no_tag(string method, string? body)
    {
        _listener.Front.Answer = _ => new ConditionFailed(Version.Of(71, 3, 1), 0, 3);

        var answer = await _listener.SendAsync(method, Target, body, Window);

        Assert.Equal((412, "71", null), (answer.Status, answer["Kv-Version-Time"], answer["ETag"]));
        Assert.Equal("not-applied", answer.Problem().GetProperty("outcome").GetString());
    }

    [Theory]
    [InlineData("If-Match: \"between-\"")]
    [InlineData("If-Match: \"between-5\"")]
    [InlineData("If-Match: \"between--5-70\"")]
    [InlineData("If-Match: \"between-5-70-9\"")]
    [InlineData("If-Match: \"between-5-17592186044415\"")]
    [InlineData("If-Match: W/\"between-5-70\"")]
    [InlineData(Window + ", \"other\"")]
    [InlineData(Window, "If-Match: \"other\"")]
    public async Task Any_other_form_is_a_tag_that_no_value_has(params string[] headers)
    {
        var answer = await _listener.SendAsync("PUT", Target, "v", headers);

        Assert.Equal((412, null), (answer.Status, answer["Kv-Version-Time"]));
        Assert.Equal(404, (await _listener.SendAsync("GET", Target)).Status);
    }
}
