using System.Buffers;
using System.Globalization;
using System.Text.Json;
using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>Writes the clients' requests, as docs/reference/http-api.md describes them.</summary>
internal static class Api
{
    /// <param name="quorum">A part that is 0 is left to the node.</param>
    public static ApiRequest Single(ApiOperation operation, TimeSpan timeout, Quorum quorum = default)
    {
        var method = operation.Kind switch
        {
            OperationKind.Get => "GET",
            OperationKind.Put => "PUT",
            OperationKind.Delete => "DELETE",
            _ => "PATCH",
        };
        var amounts = AmountsOf(operation, unbounded: "add").Select(one => (one.Name, (object?)one.Value));
        var query = Query([("id", operation.Key), ("ttl", TtlOf(operation)), .. amounts, .. Common(timeout, quorum)]);
        return new(method, "/v0/entity", query)
        {
            Body = operation.Kind == OperationKind.Put ? operation.Value : null,
            Headers = operation switch
            {
                { Window: { } window } => [("If-Match", $"\"between-{window.After}-{window.Until}\"")],
                { Condition.Tag: { } tag } => [("If-Match", $"\"{tag:x16}\"")],
                { Condition: { } condition } => [(condition.NeedsValue ? "If-Match" : "If-None-Match", "*")],
                _ => [],
            },
        };
    }

    /// <param name="notAfter">In Unix milliseconds of ring time; null = the request has no such header.</param>
    /// <inheritdoc cref="Single" path="/param"/>
    public static ApiRequest Batch(
        IEnumerable<ApiOperation> operations, TimeSpan timeout, long? notAfter, Quorum quorum = default)
    {
        var body = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(body))
        {
            json.WriteStartObject();
            json.WriteStartArray("operations");
            foreach (var operation in operations)
                Write(json, operation);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        var type = ("Content-Type", "application/json");
        return new("POST", "/v0/batch", Query(Common(timeout, quorum)))
        {
            Body = body.WrittenSpan.ToArray(),
            Headers = notAfter is null ? [type] : [type, ("Kv-Not-After", Text(notAfter))],
        };
    }

    public static ApiRequest Transaction(
        IEnumerable<ApiOperation> operations, TimeSpan timeout, long? notAfter = null) =>
        Batch(operations, timeout, notAfter) with { Path = "/v0/transaction" };

    /// <summary>A range, or a page of a listing with values.</summary>
    /// <param name="after">The last page's <c>next</c>; null = the first page.</param>
    public static ApiRequest Scan(PlannedRange range, bool waitsForAll, Version? view = null, string? after = null)
    {
        var request = range.PageSize is null
            ? new ApiRequest("GET", "/v0/entities", Query(
                ("start", range.FirstKey), ("end", range.EndKey), ("limit", range.Limit),
                ("cluster", range.IsCluster ? null : 0), ("waitForAll", waitsForAll)))
            : new ApiRequest("GET", "/v0/keys", Query(
                ("prefix", PrefixOf(range)), ("after", after ?? StartOf(range)), ("limit", range.PageSize),
                ("delimiter", range.Delimiter), ("values", true), ("view", view), ("waitForAll", waitsForAll)));
        return request with { Timeout = range.Timeout };
    }

    /// <inheritdoc cref="Scan" path="/param"/>
    public static ApiRequest Images(PlannedRange range, Version view, string? after)
    {
        var page = Scan(range, waitsForAll: false, view, after);
        return page with { Query = $"{page.Query}&images=1" };
    }

    /// <summary>A page of all keys, without values, from all nodes that answer.</summary>
    public static ApiRequest AllKeys(Key? after, TimeSpan timeout) =>
        new("GET", "/v0/keys", Query(("after", after), ("limit", 1000), ("waitForAll", true))) { Timeout = timeout };

    public static ApiRequest DeletePrefix(Key prefix, Key? after, int limit) =>
        new("DELETE", "/v0/keys", Query(("prefix", prefix), ("after", after), ("limit", limit)));

    public static ApiRequest OpenView(string prefix, TimeSpan timeout) =>
        new("POST", "/v0/view", Query(("prefix", prefix), ("timeout", timeout)));

    public static ApiRequest RenewView(Version view, TimeSpan timeout) =>
        new("PUT", "/v0/view", Query(("id", view), ("timeout", timeout)));

    public static ApiRequest CloseView(Version view, TimeSpan timeout) =>
        RenewView(view, timeout) with { Method = "DELETE" };

    /// <param name="seen">For a long poll; null = the client has no value.</param>
    /// <param name="token">For a stream; null = it does not resume.</param>
    public static ApiRequest Watch(PlannedWatch watch, ulong? seen, string? token) => new(
        "GET", "/v0/watch", watch.Wait is null
            ? Query(("prefix", watch.Key), ("resume", token), ("backup", watch.Backup is not null))
            : Query(("id", watch.Key), ("seen", seen is null ? "none" : $"{seen:x16}"), ("wait", watch.Wait)))
    {
        Timeout = watch.Timeout,
    };

    /// <summary>A listing is planned by its bounds, and ends where its prefix does.</summary>
    private static string PrefixOf(PlannedRange listing) => listing.EndKey is { } end ? Lowered(end) : "";

    /// <summary>What comes just before the listing's first key. No key of a run is below "a", or has a tilde.</summary>
    private static string? StartOf(PlannedRange listing) =>
        listing.FirstKey is "a" || listing.FirstKey == PrefixOf(listing) ? null : Lowered(listing.FirstKey) + '~';

    private static string Lowered(string key) => key[..^1] + (char)(key[^1] - 1);

    private static void Write(Utf8JsonWriter json, ApiOperation operation)
    {
        json.WriteStartObject();
        json.WriteString("op", operation.IsCheck ? "check" : operation.Kind.ToString().ToLowerInvariant());
        json.WriteString("key", operation.Key);
        if (operation.Kind == OperationKind.Put)
            json.WriteBase64String("value", operation.Value);
        if (TtlOf(operation) is { } life)
            json.WriteString("ttl", Text(life));
        foreach (var (name, amount) in AmountsOf(operation, unbounded: "by"))
            json.WriteNumber(name, amount);
        if (operation.Condition is { Tag: { } tag })
            json.WriteString("ifMatch", $"{tag:x16}");
        else if (operation.Condition is { } condition)
            json.WriteString(condition.NeedsValue ? "ifMatch" : "ifNoneMatch", "*");
        if (operation.IfValue is { } expected)
            json.WriteString("ifText", expected);
        json.WriteEndObject();
    }

    /// <param name="unbounded">The name of the amount, if there is no bound.</param>
    private static IEnumerable<(string Name, long Value)> AmountsOf(ApiOperation operation, string unbounded)
    {
        var (by, min, max) = operation.Add;
        if (operation.Kind == OperationKind.Add)
            yield return ((min ?? max) is null ? unbounded : "by", by);
        if (min is not null)
            yield return ("min", min.Value);
        if (max is not null)
            yield return ("max", max.Value);
    }

    /// <summary>Whole milliseconds, as the checkers count them. An expiry change with 0 removes the expiry.</summary>
    private static TimeSpan? TtlOf(ApiOperation operation) => operation.TimeToLive is { } life
        ? TimeSpan.FromMilliseconds((long)life.TotalMilliseconds)
        : operation.Kind == OperationKind.Expire ? TimeSpan.Zero : null;

    private static (string, object?)[] Common(TimeSpan timeout, Quorum quorum) =>
    [
        ("timeout", timeout), ("ack", quorum.Ack > 0 ? quorum.Ack : null),
        ("from", quorum.From > 0 ? quorum.From : null),
    ];

    /// <summary>Leaves out the parameters that are null or false.</summary>
    private static string Query(params (string Name, object? Value)[] parameters) => string.Join(
        '&',
        parameters.Where(one => one.Value is not (null or false))
            .Select(one => $"{one.Name}={Uri.EscapeDataString(Text(one.Value!))}"));

    private static string Text(object value) => value is TimeSpan time
        ? $"{(long)Math.Ceiling(time.TotalMilliseconds)}ms"
        : Convert.ToString(value, CultureInfo.InvariantCulture)!;
}
