using Microsoft.Extensions.Logging;

namespace KvNode.Telemetry;

/// <summary>
/// Adds the target's headers to each export, and logs each kind of failure once until an export succeeds. The exporter
/// reports failures only to an event source, and sends one request at a time.
/// </summary>
/// <param name="client">The exporter's own client, which follows the standard variables for certificates.</param>
internal sealed partial class OtlpHandler(OtlpTarget target, HttpClient client, ILogger log) : HttpMessageHandler
{
    private readonly HashSet<string> _failures = [];

    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // A request can pass through only one client.
        using var copy = new HttpRequestMessage(request.Method, target.Url) { Content = request.Content };
        foreach (var (name, values) in request.Headers)
            copy.Headers.TryAddWithoutValidation(name, values);
        foreach (var (name, value) in target.Headers)
            copy.Headers.TryAddWithoutValidation(name, value);
        // The texts of responses and exceptions stay out of the log, since they may quote credentials.
        try
        {
            var response = client.Send(copy, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            if (response.IsSuccessStatusCode)
                OnSuccess();
            else
                OnFailure($"the collector answered {(int)response.StatusCode} {response.StatusCode}");
            return response;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            OnFailure(e is HttpRequestException http ? $"no answer ({http.HttpRequestError})" : "timed out");
            throw;
        }
    }

    /// <summary>The exporter sends synchronously on all server platforms.</summary>
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken) =>
        Task.FromResult(Send(request, cancellationToken));

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            client.Dispose();
        base.Dispose(disposing);
    }

    private void OnSuccess()
    {
        if (_failures.Count > 0)
            Recovered(log, target.Signal, target.Collector);
        _failures.Clear();
    }

    private void OnFailure(string reason)
    {
        if (_failures.Add(reason))
            Failed(log, target.Signal, target.Collector, reason);
    }

    [LoggerMessage(
        2811, LogLevel.Warning,
        "Cannot export {Signal} to {Collector}: {Reason}. Check kv.telemetry.otlp-endpoint and the credentials")]
    private static partial void Failed(ILogger log, string signal, string collector, string reason);

    [LoggerMessage(2812, LogLevel.Information, "Exporting {Signal} to {Collector} again")]
    private static partial void Recovered(ILogger log, string signal, string collector);
}
