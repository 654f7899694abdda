using KvHttp.Audit;
using KvHttp.Traffic;
using Microsoft.AspNetCore.Http;
using static KvHttp.Tests.Audit.AuditedListener;

namespace KvHttp.Tests.Audit;

/// <summary>Which requests get records.</summary>
public sealed class AuditCoverageTests
{
    private const string Fields = "operation via key prefix after start end deleted";

    private const string Operations = """
        {"operations":[{"op":"put","key":"a/1","text":"v"},{"op":"delete","key":"b"},{"op":"get","key":"a/2"}]}
        """;

    /// <summary>With writes and reads audited under <c>a/</c>.</summary>
    private static readonly (string Method, string Target, string[] Records)[] Table =
    [
        ("PUT", "/v0/entity?%69d=%61%2F1", ["put a/1"]),
        ("PUT", "/v0/entity?id=a", []),
        ("GET", "/v0/entity?id=a/1", ["get a/1"]),
        ("PATCH", "/v0/entity?id=a/1&add=1", ["add a/1"]),
        ("PATCH", "/v0/entity?id=a/1&ttl=5s", ["expire a/1"]),
        ("DELETE", "/v0/entity?id=a/1", ["delete a/1"]),
        ("DELETE", "/v0/entity?id=%FF", ["delete"]),
        ("POST", "/v0/batch", ["put batch a/1", "get batch a/2"]),
        ("POST", "/v0/transaction", ["put transaction a/1", "get transaction a/2"]),
        ("DELETE", "/v0/keys?prefix=a", ["delete-prefix a 2", "delete delete-prefix a/1"]),
        ("GET", "/v0/keys", ["list "]),
        ("GET", "/v0/keys?prefix=a/b&after=a/b1", ["list a/b a/b1"]),
        ("GET", "/v0/keys?prefix=b", []),
        ("HEAD", "/v0/entities?start=0", ["range 0"]),
        ("HEAD", "/v0/entities?start=a/1&end=a/2", ["range a/1 a/2"]),
        ("HEAD", "/v0/entities?start=0&end=a/", []),
        ("HEAD", "/v0/entities?start=a0", []),
        ("GET", "/v0/watch?id=a/1&seen=0000000000000001", ["watch a/1"]),
        ("HEAD", "/v0/watch?prefix=a", ["watch a"]),
        ("GET", "/v0/replicas?id=a/1", ["replicas a/1"]),
        ("POST", "/v0/view?prefix=a/", []),
        ("GET", "/v0/cluster", []),
        ("GET", "/v0/top", ["top"]),
        ("GET", "/v0/slow", ["slow"]),
        ("GET", "/v0/ring", []),
        ("GET", "/v0/access", []),
        ("GET", "/health/live", []),
        ("GET", "/health/ready", []),
        ("GET", "/metrics", []),
        ("GET", "/openapi/v1.json", []),
        ("GET", "/", []),
        ("GET", "/web/main.js", []),
    ];

    [Fact]
    public async Task Every_route_has_a_row_and_writes_exactly_its_records()
    {
        await using var listener = await StartAsync(["a/"], ["a/"]);

        await SendAllAsync(listener);

        var routes = listener.Server.Paths.Where(path => !path.StartsWith("/web/", StringComparison.Ordinal));
        Assert.Empty(routes.Except(Table.Select(row => row.Target.Split('?')[0])));
        Assert.Equal(Table.SelectMany(row => row.Records), listener.Records(Fields));
    }

    [Fact]
    public async Task By_default_only_the_deletion_of_a_prefix_is_recorded()
    {
        await using var listener = await StartAsync([], []);

        await SendAllAsync(listener);

        Assert.Equal(["delete-prefix a 2"], listener.Records(Fields));
    }

    [Theory]
    [InlineData("a/", "z", "put")]
    [InlineData("z", "a/", "get")]
    public async Task Writes_and_reads_have_prefixes_of_their_own(string writes, string reads, string recorded)
    {
        await using var listener = await StartAsync([writes], [reads]);

        await listener.SendAsync("POST", "/v0/batch", Operations, Json);

        Assert.Equal([recorded], listener.Records("operation"));
    }

    [Fact]
    public async Task A_route_that_nobody_has_described_is_recorded_by_its_name()
    {
        await using var listener =
            await StartAsync(["a/"], [], mapMore: routes => routes.Map("/new", _ => ValueTask.CompletedTask));

        await listener.SendAsync("POST", "/new", "");

        Assert.Equal(["write POST /new ok"], listener.Records("type operation outcome"));
    }

    [Fact]
    public void Without_prefixes_a_request_allocates_nothing()
    {
        var auditor = new Auditor(Listener.Settings, NodeErrors.Loggers);
        var request = new DefaultHttpContext { Request = { Method = "PUT", QueryString = new("?id=a") } }.Request;
        RequestAudit? Begin() => auditor.Begin(request, "/v0/entity", Operation.Put, default);
        Assert.Null(Begin());

        var before = GC.GetAllocatedBytesForCurrentThread();
        Begin();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }

    private static async Task SendAllAsync(Listener listener)
    {
        foreach (var (method, target, _) in Table)
            await listener.SendAsync(method, target, method is "PUT" or "POST" ? Operations : null, Json);
    }
}
