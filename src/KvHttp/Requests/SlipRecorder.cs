using System.Diagnostics.Metrics;
using KvHttp.Logging;

namespace KvHttp.Requests;

/// <summary>Counts and logs <see cref="Warnings"/> for the operator, since few programs read the header.</summary>
internal sealed class SlipRecorder
{
    public const string InQuery = "parameter";
    public const string InHeader = "header";
    public const string InBody = "body";

    private readonly LoggedCounter _counter;
    private readonly ILogger _log;

    public SlipRecorder(TimeProvider time, Meter meter, ILogger log)
    {
        _counter = new LoggedCounter(time, InQuery, InHeader, InBody);
        _log = log;
        meter.CreateObservableCounter(
            "kv.requests.warned", _counter.Measure, "{request}", "HTTP requests with a Kv-Warning, by reason.");
    }

    public void Record(HttpContext context, string reason, string warning)
    {
        if (_counter.Add(reason) is not { } total)
            return;
        var request = context.Request;
        var client = $"{context.Connection.RemoteIpAddress}";
        HttpLog.Warned(_log, request.Method, request.Path.Value!, client, total, warning);
    }
}
