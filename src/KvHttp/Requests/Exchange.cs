using System.Diagnostics;
using System.Globalization;
using KvHttp.Audit;
using KvHttp.Connections;
using KvMessages.Sampling;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Requests;

/// <summary>
/// Holds a request's state until its response is sent, and sets the headers common to all responses. Each connection
/// reuses one instance, since it handles one request at a time.
/// </summary>
internal sealed class Exchange(
    HttpSettings settings, RequestMeter meter, SlipRecorder slips, OpenConnections connections, RingName ring,
    Auditor auditor)
{
    private static readonly Func<object, Task> Starting = exchange => ((Exchange)exchange).CompleteHeaders();
    private static readonly Func<object, Task> Completed = exchange => ((Exchange)exchange).End();

    private RequestSize _size;

    public HttpContext Context { get; private set; } = null!;

    public ConnectionSlot Slot { get; private set; } = null!;

    public RequestMeter Meter => meter;

    public SlipRecorder Slips => slips;

    /// <summary>The listener drains, and will soon abort the requests that are left.</summary>
    public bool IsDraining => connections.AreEnding;

    /// <summary>A timestamp of the time provider.</summary>
    public long BeganAt { get; private set; }

    /// <summary>The time until the response was ready. A client that reads slowly adds nothing.</summary>
    public TimeSpan Took { get; set; }

    public bool IsSlow => Took >= settings.SlowRequest;

    public RequestTrail Trail { get; } = new();

    public ref RequestSize Size => ref _size;

    /// <summary>The route's path; null for an unknown path, since clients can send any number of those.</summary>
    public string? Route { get; private set; }

    /// <summary>Null when the request is not a store operation.</summary>
    public Operation? Operation { get; private set; }

    /// <summary>Null = the request is not traced.</summary>
    public Activity? Span { get; set; }

    /// <summary>Null if the request gets no audit record, or once its records are written.</summary>
    public RequestAudit? Audit { get; private set; }

    /// <summary>The response was aborted, whatever its status code.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>The client has gone before its request was complete.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>The <c>error.type</c> tag, for a 5xx status or an aborted response; null = no error.</summary>
    public string? ErrorType => Context.Response.StatusCode is var status and >= 500
        ? status.ToString(CultureInfo.InvariantCulture)
        : HasFailed ? "_OTHER" : null;

    public static Exchange Of(HttpContext context) => context.Features.GetRequiredFeature<Exchange>();

    /// <summary>Kestrel middleware that gives each connection an exchange.</summary>
    public static Func<ConnectionDelegate, ConnectionDelegate> Each(Func<Exchange> create) => next => connection =>
    {
        var exchange = create();
        exchange.Slot = connection.Features.GetRequiredFeature<ConnectionSlot>();
        connection.Features.Set(exchange);
        return next(connection);
    };

    public void Begin(HttpContext context, string? route)
    {
        // Without access control, asking for the user would create one.
        var apiKey = settings.Secure is null ? null : (context.User as IKeyHolder)?.Key.Name;
        Slot.BeginRequest(apiKey);
        Context = context;
        BeganAt = settings.TimeProvider.GetTimestamp();
        Route = route;
        Operation = Operations.Of(route, context.Request.Method, context.Request.QueryString.Value);
        (HasFailed, IsAbandoned, Took, _size) = (false, false, TimeSpan.Zero, default);
        Trail.Begin();
        var client = new AuditClient(apiKey ?? ExpiredKeyOf(context.Request), Slot.Address);
        Audit = auditor.Begin(context.Request, route, Operation, client);
        var response = context.Response;
        response.Headers.CacheControl = Answers.NoStore;
        // Otherwise a browser would run a stored value that a script element names.
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers[RingName.Header] = ring.Current;
        response.OnStarting(Starting, this);
        response.OnCompleted(Completed, this);
        meter.Begin(this);
    }

    /// <summary>Sets <see cref="Took"/>. A route calls it if its work goes on after the response has begun.</summary>
    public void MarkReady() => Took = settings.TimeProvider.GetElapsedTime(BeganAt);

    /// <summary>Aborts the connection after the store has failed in the middle of a response.</summary>
    public void Fail()
    {
        HasFailed = true;
        Context.Abort();
    }

    /// <summary>Aborts the connection of a client that has gone.</summary>
    public void Abandon()
    {
        IsAbandoned = true;
        if (!Context.Response.HasStarted)
            MarkReady();
        WriteAudit(status: null);
        Context.Abort();
    }

    private string? ExpiredKeyOf(HttpRequest request) =>
        settings.Secure is { } secure && request.Headers.Authorization is [var header]
            ? secure.Access.Keys.FindExpired(header)?.Name
            : null;

    /// <param name="status">Null if the request has ended without an answer.</param>
    private void WriteAudit(int? status)
    {
        if (Audit is not { } audit)
            return;
        Audit = null;
        var problem = Context.Features.Get<ProblemDocument>();
        audit.Write(new AuditResult(problem?.Status ?? status, problem), RequestSpan.TraceIdOf(this));
    }

    private Task CompleteHeaders()
    {
        MarkReady();
        // Not at the response's end, which a stream or a slow client can put off for ever.
        if (Audit is { IsPiecemeal: false })
            WriteAudit(Context.Response.StatusCode);
        if ((connections.AreEnding || Slot.IsSpare) && !HasNext())
            Context.CloseAfterwards();
        if (settings.ServerTiming)
        {
            Context.Response.Headers["Server-Timing"] =
                string.Create(CultureInfo.InvariantCulture, $"total;dur={Took.TotalMilliseconds:0.###}");
        }

        return Task.CompletedTask;
    }

    /// <summary>True when a pipelined request has already arrived.</summary>
    private bool HasNext() =>
        Context.Features.Get<IConnectionTransportFeature>()?.Transport.Input is LateEndReader { HasRest: true };

    private Task End()
    {
        WriteAudit(status: null);
        meter.End(this);
        Slot.EndRequest();
        return Task.CompletedTask;
    }
}
