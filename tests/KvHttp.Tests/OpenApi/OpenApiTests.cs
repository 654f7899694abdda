using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using KvMessages.Admin;

namespace KvHttp.Tests.OpenApi;

/// <summary>The description of the API is true, and complete.</summary>
public sealed class OpenApiTests
{
    private static readonly string[] Headers =
    [
        "ETag", "Last-Modified", "Kv-Expires-At", "Kv-Acks", "Kv-Time", "Retry-After", "Accept-Encoding",
        "WWW-Authenticate",
    ];

    public static IEnumerable<object[]> Answers => ApiDescription.Answers
        .Where(answer => answer.Status != "default")
        .Select(answer => new object[] { answer.Method, answer.Path, answer.Status, answer.Problem });

    [Theory]
    [MemberData(nameof(Answers))]
    public async Task Every_described_answer_is_given(string method, string path, string status, string problem)
    {
        var answer = await Provocation.ProvokeAsync(method, path, status, problem);

        Assert.Equal(status, $"{answer.Status}");
        if (problem != "")
            Assert.EndsWith(":" + problem, answer.Problem().GetProperty("type").GetString());
        var described = ApiDescription.Answer(method, path, status);
        // Only a 415 that is about the content coding may have Accept-Encoding (RFC 9110, 12.5.3).
        var headers = NamesIn(described, "headers").Where(_ => problem != "media-type-unsupported");
        // Kv-Version-Time takes the place of ETag after a missed window, which WindowTests shows.
        // ViewTests shows Kv-View and Kv-Transactions, and LeftOutTests shows Kv-Left-Out.
        // StreamedBatchTests shows Kv-Follower-Behind.
        string[] shownElsewhere =
            ["Kv-Ring", "Kv-Version-Time", "Kv-View", "Kv-Transactions", "Kv-Left-Out", "Kv-Follower-Behind"];
        Assert.Equal(headers.Except(shownElsewhere).Order(), Headers.Where(name => answer[name] is not null).Order());
        Assert.Equal("none", answer["Kv-Ring"]);
        if (answer["Content-Type"] is { } type)
            Assert.Contains(type.Split(';')[0], NamesIn(described, "content"));
        else
            Assert.Empty(NamesIn(described, "content"));
    }

    [Theory]
    [MemberData(nameof(Answers))]
    public async Task Every_answer_but_a_value_names_its_charset(
        string method, string path, string status, string problem)
    {
        var type = (await Provocation.ProvokeAsync(method, path, status, problem))["Content-Type"];

        Assert.Matches("^(|application/octet-stream|(?!application/octet-stream).+; charset=utf-8)$", type ?? "");
    }

    public static IEnumerable<object[]> OtherProblems => ApiDescription.Answers
        .Where(answer => answer.Status == "default")
        .Select(answer => answer.Problem)
        .Distinct()
        .Select(problem => new object[] { problem });

    [Theory]
    [MemberData(nameof(OtherProblems))]
    public async Task Every_problem_common_to_all_routes_is_described(string problem)
    {
        if (problem == "internal-error")
            NodeErrors.Expect(1013);
        var answer = await Provocation.ProvokeAsync(problem);

        Assert.EndsWith(":" + problem, answer.Problem().GetProperty("type").GetString());
    }

    [Fact]
    public async Task Every_route_is_described_and_every_described_path_is_a_route()
    {
        await using var listener = await Listener.StartAsync();

        Assert.Equal(
            listener.Server.Paths.Where(path => !path.StartsWith("/web/", StringComparison.Ordinal)).Order(),
            ApiDescription.Paths.Order());
    }

    [Fact]
    public void The_limits_are_the_defaults_of_the_listener()
    {
        var defaults = Listener.Settings;
        var timeout = ApiDescription.At("components", "parameters", "timeout", "schema");
        var value = ApiDescription.At(
            "paths", "/v0/entity", "put", "requestBody", "content", "application/octet-stream", "schema");

        Assert.Equal(defaults.MaxTimeout.TotalMilliseconds, timeout.GetProperty("maximum").GetInt32());
        Assert.Equal(defaults.DefaultTimeout.TotalMilliseconds, timeout.GetProperty("default").GetInt32());
        Assert.Equal(
            defaults.TransactionTimeout.TotalMilliseconds,
            ApiDescription.At("components", "parameters", "transactionTimeout", "schema", "default").GetInt32());
        Assert.Equal(defaults.MaxValueSize, value.GetProperty("maxLength").GetInt32());
        Assert.All(["id", "start", "end"], key => Assert.Equal(
            Key.MaxBytes,
            ApiDescription.At("components", "parameters", key, "schema").GetProperty("maxLength").GetInt32()));
    }

    [Theory]
    [InlineData("add")]
    [InlineData("limit")]
    public void A_64_bit_parameter_is_described_as_int64(string name) =>
        Assert.Equal("int64", FormatIn(ApiDescription.At("components", "parameters", name, "schema")));

    [Theory]
    [InlineData("parameters/ttl/schema")]
    [InlineData("schemas/BatchOperation/properties/ttl")]
    [InlineData("schemas/TransactionOperation/properties/ttl")]
    public void A_ttl_is_described_as_text_with_a_unit(string path)
    {
        var schema = ApiDescription.At(["components", .. path.Split('/')]);

        Assert.Equal("string", schema.GetProperty("type").GetString());
        Assert.Matches(schema.GetProperty("pattern").GetString()!, "1.5h");
        Assert.DoesNotMatch(schema.GetProperty("pattern").GetString()!, "3600");
    }

    /// <summary>A generated client may parse only JSON, and hand over any other body as it came.</summary>
    [Fact]
    public void A_body_that_is_not_JSON_is_described_as_text_or_bytes()
    {
        var bodies =
            from answer in ApiDescription.Answers
            let described = ApiDescription.Answer(answer.Method, answer.Path, answer.Status)
            from type in NamesIn(described, "content").Except(["application/json", "application/problem+json"])
            select (Type: type, Schema: described.GetProperty("content").GetProperty(type).GetProperty("schema"));

        Assert.All(bodies, body => Assert.Equal(
            ("string", !body.Type.StartsWith("text/", StringComparison.Ordinal)),
            (body.Schema.GetProperty("type").GetString(), FormatIn(body.Schema) == "binary")));
    }

    [Theory]
    [InlineData(typeof(ClusterReport))]
    [InlineData(typeof(KeyReport))]
    [InlineData(typeof(SlowReport))]
    public void A_report_has_the_members_that_are_described(Type report) =>
        AssertDescribed(AdminJson.Default.GetTypeInfo(report)!);

    private static void AssertDescribed(JsonTypeInfo type)
    {
        var schema = ApiDescription.At("components", "schemas", type.Type.Name);
        Assert.Equal(type.Properties.Select(member => member.Name).Order(), NamesIn(schema, "properties").Order());
        Assert.Equal(
            type.Properties.Where(member => !member.IsGetNullable).Select(member => member.Name).Order(),
            schema.GetProperty("required").EnumerateArray().Select(name => name.GetString()).Order());
        foreach (var member in type.Properties)
        {
            Assert.Equal(
                (member.Name, FormatOf(member.PropertyType)),
                (member.Name, FormatIn(schema.GetProperty("properties").GetProperty(member.Name))));
            var part = AdminJson.Default.GetTypeInfo(member.PropertyType)!;
            while (part.ElementType is { } element)
                part = AdminJson.Default.GetTypeInfo(element)!;
            if (part.Kind == JsonTypeInfoKind.Object)
                AssertDescribed(part);
        }
    }

    /// <summary>Client generators assume 32 bits for a number without a format.</summary>
    private static string? FormatOf(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        var number when number == typeof(long) => "int64",
        var number when number == typeof(double) => "double",
        _ => null,
    };

    private static string? FormatIn(JsonElement schema) =>
        schema.TryGetProperty("format", out var format) ? format.GetString() : null;

    private static IEnumerable<string> NamesIn(JsonElement element, string member) =>
        element.TryGetProperty(member, out var found) ? found.EnumerateObject().Select(name => name.Name) : [];
}
