using System.Diagnostics.Metrics;
using KvMessages.Admin;
using KvMessages.Sampling;

namespace KvHttp.Requests;

/// <summary>
/// Measures each request after its response is sent. The histogram of ASP.NET Core starts at 5 ms, so nearly all store
/// requests would fall into its first bucket.
/// </summary>
internal sealed class RequestMeter
{
    private const string OtherMethod = "_OTHER";

    /// <summary>Status codes, boxed once so that tagging does not allocate.</summary>
    private static readonly object[] Statuses = [.. Enumerable.Range(0, 600).Select(status => (object)status)];

    private static readonly string[] OperationNames =
        [.. Enum.GetNames<Operation>().Select(name => name.ToLowerInvariant())];

    private readonly TimeProvider _time;
    private readonly TrafficRecorder _traffic;
    private readonly Histogram<double> _ofStore;
    private readonly Histogram<double> _ofHttp;
    private readonly Counter<long> _watches;

    /// <param name="time">The same provider that the exchanges and the recorder use.</param>
    public RequestMeter(TimeProvider time, TrafficRecorder traffic, Meter meter)
    {
        _time = time;
        _traffic = traffic;
        Load = traffic.Load;
        _ofStore = Durations.Histogram(
            meter, "kv.request.duration", "Duration of a store request, from headers to response.");
        _ofHttp = Durations.Histogram(
            meter, "http.server.request.duration", "Duration of an HTTP request, from headers to response.");
        _watches = meter.CreateCounter<long>(
            "kv.watch.requests", "{request}", "Finished long polls and streams, by status.");
        meter.CreateObservableCounter(
            "kv.requests", Counts, "{request}", "Store requests, by operation and outcome.");
        meter.CreateObservableCounter(
            "kv.requests.refused", Refused, "{request}", "Store requests refused with 429 or 503.");
        meter.CreateObservableUpDownCounter(
            "kv.requests.in_flight", () => traffic.InFlight, "{request}", "Store requests in flight.");
    }

    public LoadTap Load { get; }

    public void Begin(Exchange exchange)
    {
        if (exchange.Operation is null)
        {
            if (exchange.Route is ServerEvents.Route && Load.IsOpen)
                Load.AddWatch(exchange.Context);
            return;
        }

        _traffic.Begin();
        exchange.Span = RequestSpan.Begin(exchange);
    }

    public void End(Exchange exchange)
    {
        if (IsDenied(exchange))
            _traffic.Deny(_time.GetTimestamp());
        if (exchange.Route is ServerEvents.Route)
        {
            CountWatch(exchange.Context);
            return;
        }

        var now = _time.GetTimestamp();
        var took = _time.GetElapsedTime(exchange.BeganAt, now);
        RecordHttp(exchange, took.TotalSeconds);
        RequestSpan.End(exchange);
        if (Load.IsOpen)
            Load.AddAnswered(exchange.Context, exchange.Route, exchange.Size);
        if (exchange.IsSlow && SlowRecord.Of(exchange, _time.GetUtcNow()) is { } slow)
            _traffic.Slow.Add(slow);
        if (exchange.Operation is not { } operation)
            return;
        var outcome = exchange.HasFailed ? Outcome.Failed : Outcomes.Of(exchange.Context.Response.StatusCode);
        RecordStore(operation, outcome, took, now);
    }

    /// <summary>An operation of a batch counts as a request to the store.</summary>
    /// <returns>The timestamp for <see cref="EndOperation"/>.</returns>
    public long BeginOperation()
    {
        _traffic.Begin();
        return _time.GetTimestamp();
    }

    public void EndOperation(Operation operation, int status, long beganAt)
    {
        var now = _time.GetTimestamp();
        RecordStore(operation, Outcomes.Of(status), _time.GetElapsedTime(beganAt, now), now);
    }

    /// <summary>A request for its rights without an API key is how the web page asks whether it needs one.</summary>
    private static bool IsDenied(Exchange exchange) => exchange.Context.Response.StatusCode is 401 or 403
        && !(exchange.Route is "/v0/access" && exchange.Context.Request.Headers.Authorization.Count == 0);

    private void RecordStore(Operation operation, Outcome? outcome, TimeSpan took, long now)
    {
        _traffic.End(operation, outcome, took, now);
        if (outcome is not (null or Outcome.Refused))
            _ofStore.Record(
                took.TotalSeconds, new KeyValuePair<string, object?>("operation", OperationNames[(int)operation]));
    }

    /// <summary>A watch's duration is mostly waiting, so it stays out of the histograms.</summary>
    private void CountWatch(HttpContext context)
    {
        var status = context.Features.Get<ProblemDocument>()?.Status ?? context.Response.StatusCode;
        _watches.Add(1, new KeyValuePair<string, object?>("status", Statuses[status % Statuses.Length]));
    }

    /// <summary>With the attributes that OpenTelemetry asks for.</summary>
    private void RecordHttp(Exchange exchange, double seconds)
    {
        var context = exchange.Context;
        Span<KeyValuePair<string, object?>> tags =
        [
            new("http.request.method", MethodOf(context.Request)),
            new("http.response.status_code", Statuses[context.Response.StatusCode % Statuses.Length]),
            new("url.scheme", context.Request.Scheme), default, default,
        ];
        var count = 3;
        if (exchange.Route is { } route)
            tags[count++] = new("http.route", route);
        if (exchange.ErrorType is { } error)
            tags[count++] = new("error.type", error);
        _ofHttp.Record(seconds, tags[..count]);
    }

    private static string MethodOf(HttpRequest request) => request.Method switch
    {
        "GET" or "HEAD" or "PUT" or "DELETE" or "POST" or "PATCH" or "OPTIONS" or "CONNECT" or "TRACE" =>
            request.Method,
        _ => OtherMethod,
    };

    private IEnumerable<Measurement<long>> Counts() => _traffic.Report().Operations.Select(one => new Measurement<long>(
        one.Count, new("operation", one.Operation), new("outcome", one.Outcome)));

    private long Refused() => _traffic.Report().Operations
        .Where(one => one.Outcome == "refused").Sum(one => one.Count);
}
