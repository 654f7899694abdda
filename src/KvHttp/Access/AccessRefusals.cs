using System.Diagnostics.Metrics;
using KvHttp.Logging;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace KvHttp.Access;

/// <summary>Counts and logs the requests that fail an access check, and answers those that reach no route.</summary>
internal sealed class AccessRefusals
{
    private readonly HttpSettings _settings;
    private readonly ILogger _log;
    private readonly DiscardPace _discards;
    private readonly LoggedCounter _counter;

    public AccessRefusals(HttpSettings settings, Meter meter, ILogger log)
    {
        _settings = settings;
        _log = log;
        _discards = new DiscardPace(settings);
        _counter = new LoggedCounter(settings.TimeProvider, "unauthorized", "forbidden", "https-required");
        meter.CreateObservableCounter(
            "kv.access.refusals", _counter.Measure, "{request}",
            "HTTP requests that failed an access check, by reason.");
    }

    /// <summary>Counts a request once, although it may fail several checks while they are not enforced.</summary>
    public void Count(HttpContext context, ProblemDocument problem)
    {
        if (!context.Items.TryAdd(this, null))
            return;
        var reason = problem.Type[(problem.Type.LastIndexOf(':') + 1)..];
        if (_counter.Add(reason) is not { } total)
            return;
        var key = (context.User as Caller)?.Key
            ?? _settings.Secure?.Access.Keys.FindExpired(ApiKeyHandler.HeaderOf(context));
        HttpLog.AccessCheckFailed(
            _log, RouteOf(context) ?? "an unknown path", $"{context.Connection.RemoteIpAddress}",
            key?.Name ?? "unknown", reason, total);
    }

    /// <summary>Counts a request that is let through, unless a later check counts it for another reason.</summary>
    public void CountWhenAnswered(HttpContext context, ProblemDocument problem) => context.Response.OnStarting(() =>
    {
        Count(context, problem);
        return Task.CompletedTask;
    });

    /// <summary>
    /// Answers without reading the body. Kestrel discards it afterwards, since some clients read only when they have
    /// sent it all, but no more than a valid request could have. A spare connection displaces no client for this.
    /// </summary>
    public async Task TurnAwayAsync(HttpContext context, ProblemDocument problem)
    {
        var exchange = Exchange.Of(context);
        exchange.Begin(context, RouteOf(context));
        Count(context, problem);
        var maxBody = Math.Max(_settings.MaxValueSize, _settings.Batch.MaxBodySize);
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = maxBody;
        var request = context.Request;
        var mayBeLonger = request.ContentLength > maxBody || request.Headers.TransferEncoding.Count > 0;
        if (mayBeLonger || exchange.Slot.IsSpare || !request.Path.HasValue)
        {
            context.CloseAfterwards();
            await context.RefuseAsync(problem);
        }
        else
            await _discards.RefuseAsync(context, problem);
    }

    private static string? RouteOf(HttpContext context) =>
        (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText is { } path && path == context.Request.Path.Value
            ? path
            : null;
}
