namespace KvHttp.Traffic;

/// <summary>Which request means which operation.</summary>
internal static class Operations
{
    /// <summary>Null when it is not a store request. Methods are case-sensitive (RFC 9110, 9.1).</summary>
    public static Operation? Of(string? route, string method) => route switch
    {
        "/v0/entity" => OfEntity(method),
        "/v0/entities" or "/v0/keys" when method is "GET" or "HEAD" => Operation.Range,
        _ => null,
    };

    public static Operation? OfEntity(string method) => method switch
    {
        "GET" or "HEAD" => Operation.Get,
        "PUT" => Operation.Put,
        "DELETE" => Operation.Delete,
        "PATCH" => Operation.Add,
        _ => null,
    };
}
