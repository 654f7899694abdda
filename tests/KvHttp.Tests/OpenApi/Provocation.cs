using KvHttp.Tests.Access;
using KvMessages.Admin;

namespace KvHttp.Tests.OpenApi;

/// <summary>Makes a real listener give any answer that the API's description names.</summary>
internal static class Provocation
{
    /// <summary>The front's reply that leads to each problem type.</summary>
    private static readonly Dictionary<string, Func<ClientRequest, object?>> Replies = new()
    {
        ["unavailable"] = _ => new Unavailable("it is full", TimeSpan.FromSeconds(1)),
        ["expired-early"] = _ => new Unavailable("it is early", TimeSpan.FromSeconds(1)) { IsEarlyExpiry = true },
        ["not-a-counter"] = request => RefuseAdd(request, AddRefusal.NotANumber),
        ["counter-overflow"] = request => RefuseAdd(request, AddRefusal.Overflow),
        ["counter-out-of-bounds"] = request => RefuseAdd(request, AddRefusal.OutOfBounds),
        ["view-not-needed"] = _ => new ViewNotNeeded(),
        ["view-closed"] = _ => new ViewClosed(),
        ["results-too-large"] = _ => new ResultsTooLarge(5 << 20),
        ["not-enough-replicas"] = _ => new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "node-b is down"),
    };

    public static Task<RawResponse> ProvokeAsync(string method, string path, string status, string problem) =>
        (method, path, problem) switch
        {
            (_, _, "unauthorized" or "forbidden" or "https-required") => ProvokeRefusalAsync(method, path, problem),
            (_, _, "origin-not-allowed") => ProvokeRebindingAsync(method, path),
            ("DELETE", "/v0/keys", _) =>
                DeletionProvocation.ProvokeAsync(SettingsFor(problem), problem, HeadersFor(status, problem)),
            (_, "/v0/batch" or "/v0/transaction", not "other-ring") =>
                BatchProvocation.ProvokeAsync(SettingsFor(problem), path, problem),
            (_, "/v0/view", _) => ProvokeViewAsync(method, problem),
            _ => ProvokeOrdinaryAsync(method, path, status, problem),
        };

    /// <param name="problem">A problem type that does not depend on the route.</param>
    public static async Task<RawResponse> ProvokeAsync(string problem)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => "no reply that is known";
        using var client = await listener.ConnectAsync();
        await client.SendAsync(problem switch
        {
            "bad-request" => "GET /v0/entity?id=k HTTP/1.1\r\nno header\r\n\r\n",
            "version-not-supported" => "GET /v0/entity?id=k HTTP/9.9\r\n\r\n",
            "method-not-allowed" => Listener.Request("POST", "/v0/entity?id=k", ""),
            "transfer-encoding-unsupported" =>
                Listener.Request("PUT", "/v0/entity?id=k", null, "Transfer-Encoding: gzip, chunked") + "0\r\n\r\n",
            "request-line-too-long" => Listener.Request("GET", "/v0/entity?id=" + new string('k', 9_000)),
            "headers-too-large" => Listener.Request("GET", "/", null, "X-Long: " + new string('x', 40_000)),
            _ => Listener.Request("GET", "/v0/entity?id=k"),
        });
        return await client.ReadAsync();
    }

    private static async Task<RawResponse> ProvokeOrdinaryAsync(
        string method, string path, string status, string problem)
    {
        await using var listener = await Listener.StartAsync(SettingsFor(problem), ring: RingFor(problem));
        if (ReplyFor(path, status) is { } reply)
            listener.Front.Answer = _ => reply;
        else if (status is "200" or "202" or "204" or "304" or "412")
            await listener.SendAsync("PUT", "/v0/entity?id=k&ttl=3600000ms", "v");
        if (problem != "no-report")
            listener.Reporter.Answer = Report;
        Prepare(listener, problem);
        return await listener.SendAsync(
            method, path + QueryFor(method, status, problem), BodyFor(method, problem), HeadersFor(status, problem));
    }

    private static async Task<RawResponse> ProvokeViewAsync(string method, string problem)
    {
        await using var listener = await Listener.StartAsync(SettingsFor(problem), ring: RingFor(problem));
        Prepare(listener, problem);
        var query = problem == "bad-parameter" ? "?timeout=0" : method == "POST" ? "" : "?id=0000000000000001";
        return await listener.SendAsync(method, "/v0/view" + query, null, HeadersFor("", problem));
    }

    private static async Task<RawResponse> ProvokeRefusalAsync(string method, string path, string problem)
    {
        await using var listener = await Listener.StartAsync(new FakeAccess().Settings);
        return problem == "https-required"
            ? await listener.SendPlainAsync(method, path)
            : await listener.SendAsync(method, path, null, FakeAccess.As(problem == "forbidden" ? "idle" : "unknown"));
    }

    private static async Task<RawResponse> ProvokeRebindingAsync(string method, string path)
    {
        await using var listener = await Listener.StartAsync();
        using var client = await listener.ConnectAsync();
        var host = $"rebound.test:{listener.Port}";
        await client.SendAsync($"{method} {path} HTTP/1.1\r\nHost: {host}\r\nOrigin: null\r\n\r\n");
        return await client.ReadAsync();
    }

    public static object Report(AdminRequest request) => request switch
    {
        InspectKey inspect => new KeyReport(inspect.Key.ToString(), inspect.Key.Partition, []),
        DescribeTop => "{}",
        DescribeSlow => new SlowReport([], []),
        _ => new ClusterReport("a:1", 0, new RingReport("01", "02", []), []),
    };

    public static LiveRing RingFor(string problem) => problem == "not-ready" ? Usual.RingOf(0) : Usual.Ring;

    private static HttpSettings SettingsFor(string problem) => problem switch
    {
        "too-many-requests" => Listener.Settings with { MaxInFlightPerClient = 0 },
        "no-report" => Listener.Settings with { ReportTimeout = TimeSpan.Zero },
        _ => Listener.Settings,
    };

    public static void Prepare(Listener listener, string problem)
    {
        if (Replies.TryGetValue(problem, out var reply))
            listener.Front.Answer = reply;
        switch (problem)
        {
            case "not-ready":
                listener.Health.Ready = false;
                listener.Health.Reason = "it stops";
                break;
            case "not-live":
                listener.Health.Live = false;
                listener.Health.Reason = "the journal cannot be written";
                break;
        }
    }

    private static ClientReply RefuseAdd(ClientRequest request, AddRefusal reason) =>
        request is TransactionRequest { Operations: var all }
            ? new TransactionNotAdded(all.TakeWhile(one => one.Verb != TransactionVerb.Add).Count(), new(reason, 2, 3))
            : new NotAdded(reason, 2, 3);

    /// <returns>Null if the front answers from its stored values.</returns>
    private static object? ReplyFor(string path, string status) => (path, status) switch
    {
        ("/v0/entities" or "/v0/keys", _) => new RangeChunk([], IsLast: true, ActorRefs.Nobody, 3, 3),
        ("/v0/watch", "304") => new Unchanged(),
        (_, "201") => new Written(new(1), 2, 3) { ExpiresAt = 1 },
        _ => null,
    };

    private static string QueryFor(string method, string status, string problem) => (method, status, problem) switch
    {
        (_, _, "bad-parameter") => "?limit=0&quorum=x&brief=2",
        ("PATCH", "204" or "404" or "412", _) or ("PATCH", _, "bad-condition") => "?id=k&ttl=1ms",
        ("PATCH", _, _) => "?id=k&add=1&ttl=1ms",
        ("PUT" or "DELETE", _, _) => "?id=k",
        _ => "?id=k&start=k&seen=0000000000000001",
    };

    private static string? BodyFor(string method, string problem) => (method, problem) switch
    {
        ("PUT", not ("length-required" or "value-too-large" or "transfer-encoding-unsupported")) => "v",
        ("PATCH", "body-unsupported") => "1",
        _ => null,
    };

    private static string[] HeadersFor(string status, string problem) => (status, problem) switch
    {
        ("304", _) => ["If-None-Match: *"],
        ("202", _) => ["If-Match: *"],
        ("412", _) => ["If-Match: \"other\""],
        (_, "condition-unsupported") => ["If-None-Match: \"other\""],
        (_, "other-ring") => ["Kv-Ring: 0000000000000001"],
        (_, "bad-condition") => ["If-Match: unquoted"],
        (_, "transfer-encoding-unsupported") => ["Transfer-Encoding: gzip, chunked"],
        (_, "media-type-unsupported") => ["Origin: http://other.example"],
        (_, "part-unsupported") => ["Content-Range: bytes 0-0/3"],
        (_, "content-encoding-unsupported") => ["Content-Encoding: gzip"],
        (_, "value-too-large") => [$"Content-Length: {Listener.Settings.MaxValueSize + 1}"],
        _ => [],
    };
}
