using KvHttp.Tests.OpenApi;
using static KvHttp.Tests.Access.FakeAccess;

namespace KvHttp.Tests.Access;

/// <summary>Every route against every role. The reader and the writer have <c>a/</c>, the other <c>b/</c>.</summary>
public sealed class RoleTests
{
    private const string Admins = "admin";
    private const string Monitors = "monitor admin";
    private const string Writers = "writer admin";
    private const string ReadersOfAll = "all admin";
    private const string Readers = "reader writer all admin";
    private const string ReadersOfB = "other all admin";
    private const string AnyReaders = "other " + Readers;
    private const string Everyone = "none unknown idle monitor " + AnyReaders;

    private static readonly Row[] Table =
    [
        new("GET HEAD", "/health/live", Everyone),
        new("GET HEAD", "/health/ready", Everyone),
        new("GET HEAD", "/", Everyone),
        new("GET HEAD", "/openapi/v1.json", Everyone),
        new("GET HEAD", "/metrics", Monitors),
        new("GET HEAD", "/v0/cluster", Monitors),
        new("OPTIONS POST", "/v0/cluster", Monitors, 405),
        new("GET HEAD", "/v0/replicas?id=a/1", Readers),
        new("GET HEAD", "/v0/top", Admins),
        new("GET HEAD", "/v0/slow", Admins),
        new("GET HEAD", "/v0/ring", AnyReaders),
        new("GET HEAD", "/v0/access", "idle monitor " + AnyReaders),
        new("GET HEAD", "/v0/entity?id=a/1", Readers, 404),
        new("PUT", "/v0/entity?id=a/2", Writers, 201, "v"),
        new("DELETE", "/v0/entity?id=a/2", Writers, 202),
        new("PUT", "/v0/entity?id=b/2", Admins, 201, "v"),
        new("PATCH", "/v0/entity?id=a/2&add=0", Writers),
        new("PATCH", "/v0/entity?id=a/2&by=0&min=0", Writers),
        new("PATCH", "/v0/entity?id=a/1&ttl=0", Writers, 404),
        new("POST", "/v0/batch", Writers, Body: """{"operations":[{"op":"expire","key":"a/1","ttl":0}]}"""),
        new("POST", "/v0/batch", Writers, Body: """{"operations":[{"op":"add","key":"a/2","by":0}]}"""),
        new("OPTIONS POST TRACE put", "/v0/entity?id=a/1", AnyReaders, 405),
        new("GET", "/v0/entity?%69d=%61%2F1", Readers, 404),
        new("GET", "/v0/entity?ID=a/1&id=b/1", ReadersOfB, 404),
        new("GET", "/v0/entity?id=b/../a/1", ReadersOfB, 404),
        new("GET", "/v0/entity?id=a%252F1", ReadersOfAll, 404),
        new("GET", "/v0/entity?id=A/1", ReadersOfAll, 404),
        new("GET", "/v0/entity?id=a/1&%69d=b/1", AnyReaders, 400),
        new("GET HEAD", "/v0/entities?start=a/&end=a0", Readers),
        new("GET", "/v0/entities?start=a/1&end=a/2&cluster=1", Readers),
        new("GET", "/v0/entities?start=a/&end=a0%00", ReadersOfAll),
        new("GET", "/v0/entities?start=a&end=a/2", ReadersOfAll),
        new("GET HEAD", "/v0/entities?start=a/&limit=1", ReadersOfAll),
        new("GET HEAD", "/v0/keys?prefix=a/", Readers),
        new("GET", "/v0/keys?prefix=a&after=a/", ReadersOfAll),
        new("GET", "/v0/keys", ReadersOfAll),
        new("DELETE", "/v0/keys?prefix=a/", Writers),
        new("DELETE", "/v0/keys?prefix=a&after=a/", Admins),
        new("DELETE", "/v0/keys?prefix=a/&prefix=b/", AnyReaders, 400),
        new("GET HEAD", "/v0/watch?id=a/1&seen=0000000000000001", Readers, 404),
        new("GET HEAD", "/v0/watch?prefix=a/", Readers),
        new("GET", "/v0/watch?prefix=", ReadersOfAll),
        new("GET", "/v0/watch?prefix=a/&backup=1", Readers),
        new("GET", "/v0/watch?prefix=&backup=1", ReadersOfAll),
        new("GET", "/v0/watch?prefix=&id=a/1", AnyReaders, 400),
        new("POST", "/v0/batch", Readers, Body: Batch("get a/1", "get a/2")),
        new("POST", "/v0/batch", Writers, Body: Batch("get a/1", "delete a/2")),
        new("POST", "/v0/batch?id=a/1", ReadersOfAll, Body: Batch("get a/1", "get b/1")),
        new("POST", "/v0/batch", Admins, Body: Batch("delete a/1", "delete b/1")),
        new("POST", "/v0/transaction", Readers, 412, Check("a/1")),
        new("POST", "/v0/transaction", ReadersOfB, 412, Check("b/1")),
        new("POST", "/v0/transaction", Writers, Body: Batch("get a/1", "delete a/2")),
        new("POST", "/v0/transaction", ReadersOfAll, Body: Batch("get a/1", "get b/1")),
        new("POST", "/v0/transaction", Admins, Body: Batch("delete a/1", "delete b/1")),
        new("POST", "/v0/transaction", Writers, Body: """{"operations":[{"op":"add","key":"a/2","by":0}]}"""),
        new("POST", "/v0/view?prefix=a/", Readers, 201),
        new("POST", "/v0/view", ReadersOfAll, 201),
        new("PUT DELETE", "/v0/view?id=0000000000000001", AnyReaders, 204),
        new("GET", "/v0/keys?prefix=a/&view=0000000000000001", Readers),
        new("GET", "/v0/keys?prefix=a/&view=0000000000000001&images=1", Readers),
        new("GET", "/v0/keys?view=0000000000000001&images=1", ReadersOfAll),
        new("GET HEAD OPTIONS", "/unknown", Admins, 400),
        new("OPTIONS", "*", Everyone, 400),
        new("GET", "/health/../metrics", Monitors),
        new("GET", "/V0/Entity/?id=a/1", AnyReaders, 400),
    ];

    public static TheoryData<string> Callers => [.. Everyone.Split(' ')];

    [Theory]
    [MemberData(nameof(Callers))]
    public async Task Each_route_serves_exactly_its_roles(string caller)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        var store = listener.Front.Answer;
        listener.Reporter.Answer = Provocation.Report;
        listener.Front.Answer = request => request switch
        {
            RangeEntities => ScriptedRange.Of(),
            WatchPrefix => new ScriptedRange([Array.Empty<WatchEvent>()]),
            _ => store(request),
        };
        var files = listener.Server.Paths.Where(path => path.StartsWith("/web/", StringComparison.Ordinal));
        Row[] rows = [.. Table, .. files.Select(path => new Row("HEAD", path, Everyone))];

        Assert.Empty(listener.Server.Paths.Except(rows.Select(row => row.Target.Split('?')[0])));
        await CheckAsync(listener, caller, rows);
    }

    [Fact]
    public async Task A_route_that_states_no_role_needs_admin()
    {
        await using var listener = await Listener.StartAsync(
            new FakeAccess().Settings, mapMore: routes => routes.Map("/new", _ => ValueTask.CompletedTask));

        foreach (var caller in Everyone.Split(' '))
            await CheckAsync(listener, caller, new Row("GET", "/new", Admins));
    }

    [Fact]
    public async Task A_range_may_not_span_the_gap_between_two_prefixes()
    {
        var access = new FakeAccess();
        access.Replace(Reader("two", "a/", "c/"));
        await using var listener = await Listener.StartAsync(access.Settings);

        await CheckAsync(listener, "two", new Row("GET", "/v0/entities?start=a/&end=c/1", Admins));
    }

    [Theory]
    [InlineData("0", "a/")]
    [InlineData("b/1", "a0")]
    public async Task A_cursor_cannot_lead_a_listing_out_of_its_prefix(string after, string start)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        listener.Front.Answer = _ => ScriptedRange.Of();

        await listener.SendAsync("GET", $"/v0/keys?prefix=a/&after={after}", null, As("reader"));

        var range = listener.OnlyRequest<RangeEntities>();
        Assert.Equal((start, "a0"), ($"{range.Start}", $"{range.End}"));
    }

    [Fact]
    public async Task A_refused_deletion_speaks_of_a_prefix()
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);

        var answer = await listener.SendAsync("DELETE", "/v0/keys?prefix=a", null, As("writer"));

        Assert.Contains("all keys with this prefix", answer.Problem().GetProperty("detail").GetString());
    }

    [Theory]
    [InlineData("/v0/batch")]
    [InlineData("/v0/transaction")]
    public async Task A_refused_batch_names_the_operation_and_the_grants_of_its_caller(string path)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);

        var answer = await listener.SendAsync(
            "POST", path, Batch("get a/1", "delete a/2"), As("reader"), "Content-Type: application/json");

        Assert.Equal(1, answer.Problem().GetProperty("operation").GetInt32());
        Assert.Contains("operations[1]", answer.Problem().GetProperty("detail").GetString());
        Assert.EndsWith("may read \"a/\" and write nothing", answer.Problem().GetProperty("detail").GetString());
    }

    private static async Task CheckAsync(Listener listener, string caller, params Row[] rows)
    {
        string[] headers = ["Content-Type: application/json", .. caller == "none" ? [] : new[] { As(caller) }];
        var refusal = caller is "none" or "unknown" ? 401 : 403;
        var client = await listener.ConnectAsync();
        foreach (var (method, row) in rows.SelectMany(row => row.Methods.Split(' ').Select(method => (method, row))))
        {
            listener.Front.Requests.Clear();
            listener.Reporter.Requests.Clear();
            await client.SendAsync(Listener.Request(method, row.Target, row.Body, headers));
            var answer = await client.ReadAsync(toHead: method == "HEAD");

            var isAllowed = row.Allowed.Split(' ').Contains(caller);
            Assert.Equal((method, row, isAllowed ? row.Status : refusal), (method, row, answer.Status));
            Assert.Equal(answer.Status == 401 ? "Bearer" : null, answer["WWW-Authenticate"]);
            Assert.True(isAllowed || listener.Front.Requests.Count + listener.Reporter.Requests.Count == 0, $"{row}");
            if (answer["Content-Length"] is not null && answer["Connection"] is null)
                continue;
            client.Dispose();
            client = await listener.ConnectAsync();
        }

        client.Dispose();
    }

    private static string Batch(params string[] operations) => System.Text.Json.JsonSerializer.Serialize(
        new { operations = operations.Select(one => new { op = one.Split(' ')[0], key = one.Split(' ')[1] }) });

    private static string Check(string key) => $$"""{"operations":[{"op":"check","key":"{{key}}","ifMatch":"*"}]}""";

    private sealed record Row(string Methods, string Target, string Allowed, int Status = 200, string? Body = null);
}
