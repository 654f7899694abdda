using System.Text.Json;
using KvHttp.Reports;

namespace KvHttp.Tests.OpenApi;

/// <summary>What the API's description says, with its references followed.</summary>
internal static class ApiDescription
{
    private const string Kind = "urn:akka-kv:problem:";

    public static JsonElement Root { get; } = Load();

    public static IEnumerable<string> Paths => Root.GetProperty("paths").EnumerateObject().Select(path => path.Name);

    /// <summary>Every response of every operation, once per problem type; the type is empty for a success.</summary>
    public static IEnumerable<(string Method, string Path, string Status, string Problem)> Answers =>
        from path in Root.GetProperty("paths").EnumerateObject()
        from operation in path.Value.EnumerateObject()
        where operation.Name != "parameters"
        from answer in operation.Value.GetProperty("responses").EnumerateObject()
        from problem in ProblemsOf(Followed(answer.Value)).DefaultIfEmpty("")
        select (operation.Name.ToUpperInvariant(), path.Name, StatusOf(answer), problem);

    public static JsonElement Answer(string method, string path, string status) => Followed(
        At("paths", path, method.ToLowerInvariant(), "responses").EnumerateObject()
            .Single(answer => StatusOf(answer) == status).Value);

    /// <summary>The element at the end of this path.</summary>
    public static JsonElement At(params string[] names) =>
        names.Aggregate(Root, (element, name) => element.GetProperty(name));

    /// <summary>The element itself, or what its reference names.</summary>
    public static JsonElement Followed(JsonElement element) => element.TryGetProperty("$ref", out var reference)
        ? At(reference.GetString()!.Split('/')[1..])
        : element;

    /// <summary>Where the body is bytes, a 304 is described as 3XX: Kiota would otherwise drop the body.</summary>
    private static string StatusOf(JsonProperty answer) => answer.Name == "3XX" ? "304" : answer.Name;

    private static IEnumerable<string> ProblemsOf(JsonElement answer)
    {
        if (!answer.TryGetProperty("content", out var content)
            || !content.TryGetProperty("application/problem+json", out var problem))
            return [];
        // A pattern, since Kiota lets "properties" beside a reference replace all those of Problem.
        return problem.GetProperty("schema").GetProperty("patternProperties").GetProperty("^type$").GetProperty("enum")
            .EnumerateArray().Select(type => type.GetString()!.Replace(Kind, "", StringComparison.Ordinal));
    }

    private static JsonElement Load()
    {
        using var stream = typeof(WebFiles).Assembly.GetManifestResourceStream("openapi/v1.json")!;
        return JsonDocument.Parse(stream).RootElement.Clone();
    }
}
