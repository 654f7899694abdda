namespace KvHttp.Traffic;

/// <summary>Which request means which operation.</summary>
internal static class Operations
{
    /// <summary>Null when it is not a store request. Methods are case-sensitive (RFC 9110, 9.1).</summary>
    public static Operation? Of(string? route, string method, string? query) => route switch
    {
        "/v0/entity" when method is "PATCH" && EntityQuery.Parse(query, out var parsed) is null => OfPatch(parsed),
        "/v0/entity" => OfEntity(method),
        "/v0/entities" or "/v0/keys" when method is "GET" or "HEAD" => Operation.Range,
        _ => null,
    };

    public static Operation OfPatch(in EntityQuery query) =>
        query is { HasTtl: true, IsIncrement: false } ? Operation.Expire : Operation.Add;

    /// <summary>Only its query tells what a PATCH is: see <see cref="OfPatch"/>.</summary>
    public static Operation? OfEntity(string method) => method switch
    {
        "GET" or "HEAD" => Operation.Get,
        "PUT" => Operation.Put,
        "DELETE" => Operation.Delete,
        "PATCH" => Operation.Add,
        _ => null,
    };
}
