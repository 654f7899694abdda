namespace KvHttp.Audit;

/// <summary>
/// Reads a request's subject from its first line, so that it is known even if the request never reaches its route.
/// </summary>
internal static class RouteSubjects
{
    public static bool IsPrefixDeletion(string route, HttpRequest request) =>
        route is "/v0/keys" && request.Method is "DELETE";

    /// <summary>Such a route names its keys with <see cref="RequestAudit.Expect"/>.</summary>
    public static bool HasKeysInBody(string route) => route is "/v0/batch" or "/v0/transaction";

    /// <summary>A route or method that is not listed here is recorded under its own name, without keys.</summary>
    /// <param name="operation">See <see cref="Operations.Of"/>.</param>
    /// <returns>Null if the request can neither read nor change an entry.</returns>
    public static AuditSubject? Of(string route, HttpRequest request, Operation? operation)
    {
        var query = request.QueryString.Value;
        var reads = request.Method is "GET" or "HEAD";
        return route switch
        {
            "/v0/entity" when operation is { } known => AuditSubject.Of(known, Text("id")),
            "/v0/batch" => new("batch", IsWrite: true),
            "/v0/transaction" => new("transaction", IsWrite: true),
            "/v0/keys" when IsPrefixDeletion(route, request) =>
                new("delete-prefix", IsWrite: true) { Prefix = Text("prefix"), After = Bound("after") },
            "/v0/keys" when reads => Read("list") with { Prefix = Text("prefix") ?? "", After = Bound("after") },
            "/v0/entities" when reads => Read("range") with { Start = Bound("start"), End = Bound("end") },
            ServerEvents.Route when reads => Read("watch") with { Key = Text("id"), Prefix = Text("prefix") },
            "/v0/replicas" when reads => Read("replicas") with { Key = Text("id") },
            // They show the names of keys under any prefix.
            "/v0/top" or "/v0/slow" when reads => Read(route["/v0/".Length..]),
            // A view's entries are read by listings.
            "/v0/view" => null,
            "/v0/access" or "/v0/cluster" or "/v0/ring" or "/health/live" or "/health/ready" or "/metrics" => null,
            _ when route is "/" or "/openapi/v1.json" || route.StartsWith("/web/", StringComparison.Ordinal) => null,
            _ => new($"{request.Method} {route}", IsWrite: !reads),
        };

        string? Text(string name) => OneKeyQuery.Find(query, name);

        Key? Bound(string name) => Key.TryFrom(Text(name), out var key, out _) ? key : null;
    }

    private static AuditSubject Read(string operation) => new(operation, IsWrite: false);
}
