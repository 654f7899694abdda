namespace KvNode.Settings;

/// <summary>Where a node sends what it measures, beside <c>/metrics</c>, which is always there.</summary>
/// <param name="OtlpEndpoint">Of a collector that takes OTLP over HTTP; null = nothing is sent, or traced.</param>
/// <param name="TraceShare">The share of the requests without a traced client that are traced all the same; 0 to 1.
/// </param>
public sealed record TelemetrySettings(Uri? OtlpEndpoint, double TraceShare)
{
    internal static TelemetrySettings Read(SettingsReader reader) => new(
        EndpointOf(reader, "kv.telemetry.otlp-endpoint"),
        reader.Number("kv.telemetry.trace-share", 0d, 1));

    private static Uri? EndpointOf(SettingsReader reader, string path)
    {
        var text = reader.Text(path);
        // HOCON has several words for it, and all of them may be written without quotes.
        if (text is "off" or "false" or "no")
            return null;
        if (Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https")
            return uri;
        reader.Fault(path, $"{path} = {text}: must be off, or as http://host:4318");
        return null;
    }
}
