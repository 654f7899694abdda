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
    public static void AddAnswered(this LoadTap tap, HttpContext context, string? route, in RequestSize size)
    {
        var status = context.Response.StatusCode;
        // A batch that was refused unread counts once, for its client.
        var isUnreadBatch =
            route is "/v0/batch" or "/v0/transaction" && status != 200 && !context.Items.ContainsKey(Counted);
        if (!isUnreadBatch && route is not ("/v0/entity" or "/v0/keys" or "/v0/entities"))
            return;
        var served = Served(keys: route is "/v0/entity" ? 1 : 0, size.WholeBodiesOf(context), size.Surcharge);
        var counts = CountsOf(isWrite: context.Request.Method is not ("GET" or "HEAD"), status, served);
        tap.Add(ClientOf(context), KeysOf(context.Request), counts);
    }

    /// <summary>Counts a watch as it begins, since it may outlive any sample. How it has ended is added then.</summary>
    public static void AddWatch(this LoadTap tap, HttpContext context)
    {
        var client = ClientOf(context);
        var keys = KeysOf(context.Request);
        tap.Add(client, keys, new LoadCounts(Reads: 1, Writes: 0, Refused: 0, Bytes: 0));
        context.Response.OnCompleted(() =>
        {
            var status = context.Features.Get<ProblemDocument>()?.Status ?? context.Response.StatusCode;
            tap.Add(client, keys, CountsOf(isWrite: false, status, served: default) with { Reads = 0 });
            return Task.CompletedTask;
        });
    }

    /// <summary>Counts a part of a response as it leaves, since the whole may outlast any sample.</summary>
    public static void AddPart(this LoadTap tap, HttpContext context, int keys, long bytes, long surcharge = 0)
    {
        if (tap.IsOpen)
            tap.Add(ClientOf(context), KeysOf(context.Request), Served(keys, bytes, surcharge));
    }

    /// <summary>Counts each operation of a batch as a request.</summary>
    public static void AddBatch(
        this LoadTap tap, HttpContext context,
        IEnumerable<(Key Key, bool IsWrite, int Status, long Bytes, long Surcharge)> operations)
    {
        context.Items[Counted] = null;
        var client = ClientOf(context);
        foreach (var (key, isWrite, status, bytes, surcharge) in operations)
        {
            var counts = CountsOf(isWrite, status, Served(keys: 1, bytes, surcharge));
            tap.Add(client, new LoadName(OneKey, key.ToString()), counts);
        }
    }

    public static LoadName ClientOf(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        var plain = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address;
        return new LoadName((context.User as IKeyHolder)?.Key.Name ?? "", plain?.ToString() ?? "unknown");
    }

    private static LoadCounts Served(int keys, long bytes, long surcharge) =>
        new() { Keys = keys, Bytes = bytes, Surcharge = surcharge };

    /// <param name="served">Counts only if the request was served: a refused one has cost the store nothing.</param>
    private static LoadCounts CountsOf(bool isWrite, int status, LoadCounts served) =>
        (Outcomes.Of(status) == Outcome.Ok ? served : default) with
        {
            Reads = isWrite ? 0 : 1,
            Writes = isWrite ? 1 : 0,
            Refused = Outcomes.Of(status) == Outcome.Refused ? 1 : 0,
        };

    private static LoadName? KeysOf(HttpRequest request)
    {
        return request.Path.Value switch
        {
            "/v0/entity" when Text("id") is { Length: > 0 } key => new LoadName(OneKey, key),
            "/v0/keys" => new LoadName("prefix", Text("prefix") ?? ""),
            "/v0/entities" when Text("start") is { } start => new LoadName("range", start),
            ServerEvents.Route when (Text("prefix") ?? Text("id")) is { } watched => new LoadName("watch", watched),
            _ => null,
        };

        string? Text(string name) => OneKeyQuery.Find(request.QueryString.Value, name);
    }
}
