using System.Collections.Specialized;
using System.Net;
using System.Text.Json.Nodes;
using System.Web;
using Akka.Kv.Client.Views;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>Serves one request as docs/reference/http-api.md says.</summary>
internal sealed class RingRequest(ModelRing ring, HttpRequestMessage request, Life caller, Dice dice, Trace trace)
{
    private readonly NameValueCollection _query = HttpUtility.ParseQueryString(request.RequestUri!.Query);

    private string Prefix => _query["prefix"] ?? "";

    public async Task<HttpResponseMessage> ServeAsync(byte[] body) =>
        (request.Method.Method, request.RequestUri!.AbsolutePath) switch
        {
            ("GET", "/health/live" or "/health/ready") => Answers.Of(200, new { }),
            ("GET", "/v0/cluster") => Answers.Of(200, new { ring = new { identity = ring.Name } }),
            ("GET", "/v0/keys") => Page(),
            ("GET", "/v0/watch") => Watch(),
            ("POST", "/v0/batch") => await BatchAsync(JsonNode.Parse(body)!["operations"]!.AsArray()),
            ("POST", "/v0/view") => OpenView(),
            ("PUT", "/v0/view") => ring.Views.TryRenew(_query["id"]) ? new(HttpStatusCode.NoContent) : ViewClosed(),
            ("DELETE", "/v0/view") => CloseView(),
            _ => throw new NotSupportedException($"The model does not serve {request.Method} {request.RequestUri}."),
        };

    private static HttpResponseMessage ViewClosed() => Answers.Failure(410, View.ClosedProblem);

    private string? Header(string name) => request.Headers.TryGetValues(name, out var values) ? values.Single() : null;

    private HttpResponseMessage OpenView() =>
        !ring.HasTransactions ? Answers.Failure(409, "view-not-needed")
        : ring.Views.TryOpen(Prefix, _query["backup"] == "1" ? ViewKind.Save : ViewKind.Ordinary) is { } view
            ? Answers.Of(201, new { view = view.Id })
            : Answers.Failure(503, "too-many-views");

    private HttpResponseMessage CloseView()
    {
        ring.Views.Close(_query["id"]);
        return new(HttpStatusCode.NoContent);
    }

    /// <summary>A page covers only a few keys, so that the clients can write between any two.</summary>
    private HttpResponseMessage Page()
    {
        var view = ring.Views.Find(_query["view"]);
        if (view is null && _query["view"] is not null)
            return ViewClosed();

        var ofImages = _query["images"] == "1";
        var rest = ring.Keys.Where(key => key.StartsWith(Prefix, StringComparison.Ordinal))
            .Where(key => string.CompareOrdinal(key, _query["after"] ?? "") > 0)
            .Where(key => !ofImages || view!.Images.ContainsKey(key)).ToList();
        var found = rest.Take(_query["limit"] == "1" ? 1 : dice.Pick(1, 2, 4, 8))
            .Select(key => ofImages ? view!.Images[key] : ring.Read(key, view)).ToList();
        if (_query["values"] == "1" && found.Count > 0)
            caller.Note($"lists {(ofImages ? "the images " : "")}{string.Join(", ", found)}");

        var page = Answers.Of(200, new
        {
            entries = found.Where(write => write.Value is not null).Select(write => Answers.Entry(write)),
            absent = ofImages ? found.Where(write => write.Value is null).Select(write => write.Key) : null,
            next = found.Count < rest.Count ? found[^1].Key : null,
        });
        if (view is not null)
            page.Headers.Add("Kv-View", view.Id);

        // A node of an earlier release does not say so.
        if (!ring.HasTransactions && dice.Chance(0.5))
            page.Headers.Add("Kv-Transactions", "none");
        return page;
    }

    private HttpResponseMessage Watch()
    {
        var events = new EventPipe(caller);
        trace.Watch(new BackupStream(ring, Prefix, events, caller.Scheduler, dice).RunAsync(Header("Last-Event-ID")));
        return new() { Content = new StreamContent(events) { Headers = { ContentType = new("text/event-stream") } } };
    }

    /// <summary>The operations run one by one and in no fixed order, even if their caller has gone.</summary>
    private async Task<HttpResponseMessage> BatchAsync(JsonArray operations)
    {
        var results = new object[operations.Count];
        foreach (var index in Enumerable.Range(0, results.Length).OrderBy(_ => dice.Below(1000)))
        {
            await caller.Scheduler.DelayAsync(dice.Seconds(0, 0.01));
            if (dice.Chance(0.3))
                ring.Meanwhile();
            results[index] = Attempt(operations[index]!);
        }

        return Answers.Of(200, new { results });
    }

    private object Attempt(JsonNode operation)
    {
        var key = (string)operation["key"]!;
        var isExpired = caller.GetUtcNow().ToUnixTimeMilliseconds() > long.Parse(Header("Kv-Not-After")!);
        var fate = isExpired ? Fate.Refused : ring.Conditions.FateOf(dice);
        var result = fate is Fate.Served or Fate.AnswerLost ? Run(key, operation) : null;
        return fate switch
        {
            Fate.Served => result!,
            Fate.Refused => new { key, status = 503, problem = Answers.Problem("unavailable", "not-applied") },
            _ => new { key, status = 504, problem = Answers.Problem("timeout", "unknown") },
        };
    }

    private object Run(string key, JsonNode operation)
    {
        var current = ring.Read(key);
        var version = current.Value is null ? null : current.Version.ToString();
        if ((string?)operation["op"] == "get")
            return Answers.Entry(current, version is null ? 404 : 200);
        if ((operation["ifNoneMatch"] is not null && version is not null)
            || ((string?)operation["ifMatch"] is { } expected && expected != version))
            return new { key, status = 412 };

        var value = (string?)operation["value"] is { } text
            ? Encoding.UTF8.GetString(Convert.FromBase64String(text))
            : null;
        var lifetime = (long?)KvCommands.Data.Duration.MillisecondsIn((string?)operation["ttl"] ?? "");
        DateTimeOffset? end = lifetime is { } ttl
            ? DateTimeOffset.FromUnixTimeMilliseconds(caller.GetUtcNow().ToUnixTimeMilliseconds() + ttl)
            : null;
        var written = ring.Apply(new(key, value, end, caller.Name));
        return new { key, status = value is null ? 202 : 201, version = written.Version.ToString() };
    }
}
