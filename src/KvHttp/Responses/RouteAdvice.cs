namespace KvHttp.Responses;

/// <summary>Names the route that an unknown path may mean. It knows the words of etcd, Consul and Redis.</summary>
internal static class RouteAdvice
{
    private const string AllRoutes = "/openapi/v1.json describes all routes";

    /// <summary>Later segments are likely part of a key.</summary>
    private const int Segments = 3;

    public static string For(string path)
    {
        var words = path.ToLowerInvariant().Split('/', Segments + 1, StringSplitOptions.RemoveEmptyEntries);
        // In etcd's paths an operation follows "kv", and in Consul's a key.
        var telling = words is ["v3", "kv", var operation] ? [operation] : words.Take(Segments);
        return telling.Select(OnWord).FirstOrDefault(one => one is not null) is { } advice
            ? $"{advice}; {AllRoutes}"
            : AllRoutes;
    }

    private static string? OnWord(string word) => word switch
    {
        "entity" or "kv" or "key" or "get" or "put" or "set" or "del" or "delete" =>
            "send GET, PUT or DELETE to /v0/entity?id=KEY",
        "keys" or "list" or "scan" or "range" or "deleterange" =>
            "use /v0/keys?prefix=PREFIX for many keys, or /v0/entity?id=KEY for one",
        "incr" or "incrby" or "decr" or "increment" or "counter" => "send PATCH to /v0/entity?id=KEY&add=1",
        "expire" or "ttl" or "lease" or "session" => "send PUT or PATCH to /v0/entity?id=KEY&ttl=60s",
        "txn" or "transaction" or "transactions" or "multi" => "send POST to /v0/transaction",
        "batch" or "bulk" or "mget" or "mset" => "send POST to /v0/batch",
        "watch" or "subscribe" => "use /v0/watch?prefix=PREFIX",
        "cluster" or "members" or "nodes" or "status" =>
            "/v0/cluster shows the nodes, and the program pbm adds and removes them",
        "health" or "healthz" or "livez" or "readyz" or "ping" => "use /health/live or /health/ready",
        _ => null,
    };
}
