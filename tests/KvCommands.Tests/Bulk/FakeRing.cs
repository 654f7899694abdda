using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Web;

namespace KvCommands.Tests.Bulk;

/// <summary>Answers batches and listings from memory, and fails where a test says so.</summary>
internal sealed class FakeRing : HttpMessageHandler
{
    private const string AnyVersion = "0000000000000001";

    public SortedDictionary<string, string> Values { get; } = new(StringComparer.Ordinal);

    /// <summary>What reads say of some keys, in milliseconds since the Unix epoch. Nothing expires.</summary>
    public Dictionary<string, long?> Expiries { get; } = [];

    /// <summary>Every put that has arrived, in order.</summary>
    public List<(string Key, string Value, long? Ttl)> Puts { get; } = [];

    /// <summary>The condition of every put and delete that had one: the version, or "absent".</summary>
    public Dictionary<string, string> Conditions { get; } = [];

    /// <summary>The <c>Kv-Not-After</c> of every batch that had one.</summary>
    public List<DateTimeOffset> Deadlines { get; } = [];

    /// <summary>Gets a put's key and value. 504 = outcome unknown; null = it is applied.</summary>
    public Func<string, string, int?> Fault { get; set; } = (_, _) => null;

    /// <summary>That of every fault; null = one that is made from its status.</summary>
    public string? ProblemName { get; set; }

    /// <summary>A get of this key is denied.</summary>
    public string? Unreadable { get; set; }

    /// <summary>A page after this key or a later one is refused.</summary>
    public string? RefusedAfter { get; set; }

    /// <summary>Every page has these.</summary>
    public Dictionary<string, string> PageHeaders { get; } = [];

    /// <summary>Whether the answers to batches say so.</summary>
    public bool IsFollowerBehind { get; set; }

    /// <summary>The query of each request for a page.</summary>
    public List<string> PageQueries { get; } = [];

    public string Urls { get; set; } = "http://ring.invalid";

    /// <summary>Null = the API key may not ask for it.</summary>
    public string? Identity { get; set; }

    /// <summary>Makes it report a new ring that waits for this node.</summary>
    public string? MissingFounder { get; set; }

    /// <summary>What becomes of a request to <c>/health/live</c>.</summary>
    public SocketError Liveness { get; set; } = SocketError.Success;

    /// <summary>The version of every listed entry.</summary>
    public string ListedVersion { get; set; } = AnyVersion;

    /// <summary>What the nodes' clocks show.</summary>
    public DateTimeOffset Date { get; set; } = DateTimeOffset.UnixEpoch.AddYears(50);

    /// <summary>What batches tell as ring time, and judge their expiry by; null for a release that does not.</summary>
    public DateTimeOffset? RingTime { get; set; }

    public KvClient Connect() => new(new KvClientOptions().WithNodes(Urls), new HttpClient(this));

    public RingProbe Probe() => new(new KvClientOptions().WithNodes(Urls), this);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
    {
        if (request.RequestUri!.AbsolutePath == "/v0/cluster")
            return Cluster();
        if (request.RequestUri.AbsolutePath == "/v0/view")
            return Answer(409, new { type = "urn:akka-kv:problem:view-not-needed", detail = "no transactions" });
        if (request.RequestUri.AbsolutePath == "/health/live")
        {
            return Liveness == SocketError.Success
                ? Answer(200, new { status = "live" })
                : throw new HttpRequestException("no connection", new SocketException((int)Liveness));
        }

        var batch = request.Content is null ? null : JsonNode.Parse(await request.Content.ReadAsStringAsync(token));
        lock (Values)
        {
            return batch is null ? Page(request.RequestUri.Query) : Batch(request, batch["operations"]!.AsArray());
        }
    }

    private HttpResponseMessage Cluster()
    {
        if (MissingFounder is null)
            return Identity is null ? Answer(403, Problem(403)) : Answer(200, new { ring = new { Identity } });
        var report = Answer(200, new { members = new[] { new { address = MissingFounder, isReachable = false } } });
        report.Headers.Remove("Kv-Ring");
        report.Headers.Add("Kv-Ring", "none");
        return report;
    }

    private HttpResponseMessage Batch(HttpRequestMessage request, JsonArray operations)
    {
        var now = RingTime?.ToUnixTimeMilliseconds();
        var end = request.Headers.TryGetValues("Kv-Not-After", out var text) ? long.Parse(text.Single()) : (long?)null;
        if (end is not null)
            Deadlines.Add(DateTimeOffset.FromUnixTimeMilliseconds(end.Value));
        var isLate = end < now;
        var results = operations.Select(operation =>
            isLate ? new { key = (string?)operation!["key"], status = 503, problem = Problem(503) } : Run(operation));
        var answer = Answer(200, new { results = results.ToList() });
        if (now is not null)
            answer.Headers.Add("Kv-Time", $"{now}");
        if (IsFollowerBehind)
            answer.Headers.Add("Kv-Follower-Behind", "1");
        return answer;
    }

    private HttpResponseMessage Answer(int status, object body)
    {
        var answer = new HttpResponseMessage((HttpStatusCode)status) { Content = JsonContent.Create(body) };
        answer.Headers.Date = Date;
        if (Identity is not null)
            answer.Headers.Add("Kv-Ring", Identity);
        return answer;
    }

    private object Problem(int status) => new
    {
        type = $"urn:akka-kv:problem:{ProblemName ?? $"fault-{status}"}",
        detail = "as the test wishes",
        outcome = status == 504 ? "unknown" : null,
    };

    private HttpResponseMessage Page(string query)
    {
        PageQueries.Add(query);
        var after = HttpUtility.ParseQueryString(query)["after"] ?? "";
        if (RefusedAfter is not null && string.CompareOrdinal(after, RefusedAfter) >= 0)
            return Answer(403, Problem(403));
        var version = ListedVersion;
        var prefix = HttpUtility.ParseQueryString(query)["prefix"] ?? "";
        var entries = Values.Where(entry => string.CompareOrdinal(entry.Key, after) > 0)
            .Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal)).Take(1000)
            .Select(entry => new
            {
                key = entry.Key,
                version,
                value = Encoding.UTF8.GetBytes(entry.Value),
                expiresAt = Expiries.GetValueOrDefault(entry.Key),
            })
            .ToList();
        var page = Answer(200, new { entries, next = entries.Count == 1000 ? entries[^1].key : null });
        foreach (var (name, value) in PageHeaders)
            page.Headers.Add(name, value);
        return page;
    }

    private object Run(JsonNode? operation)
    {
        var key = (string)operation!["key"]!;
        if (((string?)operation["ifMatch"] ?? (operation["ifNoneMatch"] is null ? null : "absent")) is { } condition)
            Conditions[key] = condition.Trim('"');
        if ((string?)operation["op"] == "delete")
            return new { key, status = Values.Remove(key) ? 202 : 412, version = AnyVersion };
        if ((string?)operation["op"] != "get")
            return Put(operation);
        if (key == Unreadable)
            return new { key, status = 403, problem = Problem(403) };
        return Values.TryGetValue(key, out var value)
            ? new
            {
                key,
                status = 200,
                version = AnyVersion,
                value = Encoding.UTF8.GetBytes(value),
                expiresAt = Expiries.GetValueOrDefault(key),
            }
            : new { key, status = 404 };
    }

    private object Put(JsonNode? put)
    {
        var (key, value) = ((string)put!["key"]!, Encoding.UTF8.GetString(Convert.FromBase64String($"{put["value"]}")));
        Puts.Add((key, value, MillisecondsOf((string?)put["ttl"])));
        if (Fault(key, value) is { } status)
            return new { key, status, problem = Problem(status) };
        if (put["ifNoneMatch"] is not null && Values.ContainsKey(key))
            return new { key, status = 412 };
        Values[key] = value;
        return new { key, status = 201, version = AnyVersion };
    }

    private static long? MillisecondsOf(string? ttl) => (long?)KvCommands.Data.Duration.MillisecondsIn(ttl ?? "");
}
