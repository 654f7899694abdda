using KvMessages.Sampling;

namespace KvHttp.Traffic;

/// <summary>
/// Describes store requests to an open <see cref="LoadTap"/>. It reads the query itself, since a request may be refused
/// before its route has, and so that the routes do no work for it.
/// </summary>
internal static class RequestLoad
{
    private const string OneKey = "key";

    /// <summary>Marks a batch whose operations have been counted.</summary>
    private static readonly object Counted = new();

    /// <summary>Counts a request that has been answered, unless it is a watch or no store request.</summary>
    public static void AddAnswered(this LoadTap tap, HttpContext context, string? route)
    {
        var request = context.Request;
        var status = context.Response.StatusCode;
        // A batch that was refused unread counts once, for its client.
        var isUnreadBatch =
            route is "/v0/batch" or "/v0/transaction" && status != 200 && !context.Items.ContainsKey(Counted);
        if (!isUnreadBatch && route is not ("/v0/entity" or "/v0/keys" or "/v0/entities"))
            return;
        var counts = CountsOf(isWrite: request.Method is not ("GET" or "HEAD"), status, BytesOf(context));
        tap.Add(ClientOf(context), KeysOf(route, request.QueryString.Value), counts);
    }

    /// <summary>Counts a watch as it begins, since it may outlive any sample. How it has ended is added then.</summary>
    public static void AddWatch(this LoadTap tap, HttpContext context)
    {
        var query = context.Request.QueryString.Value;
        var client = ClientOf(context);
        var keys = NameOf("watch", OneKeyQuery.Find(query, "prefix") ?? OneKeyQuery.Find(query, "id"));
        tap.Add(client, keys, new LoadCounts(Reads: 1, Writes: 0, Refused: 0, Bytes: 0));
        context.Response.OnCompleted(() =>
        {
            var status = context.Features.Get<ProblemDocument>()?.Status ?? context.Response.StatusCode;
            tap.Add(client, keys, CountsOf(isWrite: false, status, BytesOf(context)) with { Reads = 0 });
            return Task.CompletedTask;
        });
    }

    /// <summary>Counts each operation of a batch as a request.</summary>
    public static void AddBatch(
        this LoadTap tap, HttpContext context, IEnumerable<(Key Key, bool IsWrite, int Status, long Bytes)> operations)
    {
        context.Items[Counted] = null;
        var client = ClientOf(context);
        foreach (var (key, isWrite, status, bytes) in operations)
            tap.Add(client, new LoadName(OneKey, key.ToString()), CountsOf(isWrite, status, bytes));
    }

    /// <summary>Bytes count only if served: a refused request may declare any length.</summary>
    private static LoadCounts CountsOf(bool isWrite, int status, long bytes) => new(
        Reads: isWrite ? 0 : 1, Writes: isWrite ? 1 : 0, Refused: Outcomes.Of(status) == Outcome.Refused ? 1 : 0,
        Bytes: Outcomes.Of(status) == Outcome.Ok ? bytes : 0);

    /// <summary>A streamed body declares no length, and counting it would cost every request.</summary>
    private static long BytesOf(HttpContext context) => context.Request.Method switch
    {
        "PUT" => context.Request.ContentLength ?? 0,
        "GET" when context.Response.StatusCode == 200 => context.Response.ContentLength ?? 0,
        _ => 0,
    };

    private static LoadName ClientOf(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        var plain = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address;
        return new LoadName((context.User as IKeyHolder)?.Key.Name ?? "", plain?.ToString() ?? "unknown");
    }

    private static LoadName? KeysOf(string? route, string? query) => route switch
    {
        "/v0/entity" when OneKeyQuery.Find(query, "id") is { Length: > 0 } key => new LoadName(OneKey, key),
        "/v0/keys" => new LoadName("prefix", OneKeyQuery.Find(query, "prefix") ?? ""),
        "/v0/entities" => NameOf("range", OneKeyQuery.Find(query, "start")),
        _ => null,
    };

    private static LoadName? NameOf(string kind, string? text) => text is null ? null : new LoadName(kind, text);
}
