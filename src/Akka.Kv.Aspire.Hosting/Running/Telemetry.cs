using Aspire.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Where the nodes send traces and metrics. They speak OTLP over HTTP, not over gRPC.</summary>
/// <param name="certificates">The development certificates, in PEM.</param>
internal sealed class Telemetry(string url, string? apiKey, IReadOnlyList<string> certificates)
{
    private const string GrpcUrl = "DASHBOARD_OTLP_ENDPOINT_URL";
    private const string HttpUrl = "DASHBOARD_OTLP_HTTP_ENDPOINT_URL";

    public string Url => url;

    /// <summary>A launch profile that names only an endpoint for gRPC leaves the dashboard none for HTTP.</summary>
    public static void AskForHttpEndpoint(IConfiguration configuration)
    {
        if (Read(configuration, HttpUrl) is not null || Read(configuration, GrpcUrl) is not { } grpc)
            return;
        var scheme = grpc.StartsWith("https:", StringComparison.OrdinalIgnoreCase) ? "https" : "http";
        configuration[$"ASPIRE_{HttpUrl}"] = $"{scheme}://localhost:0";
    }

    /// <returns>Null if the dashboard is off, and no collector stands in for it.</returns>
    public static async Task<Telemetry?> FindAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var configuration = services.GetRequiredService<IConfiguration>();
        var dashboard = services.GetRequiredService<DistributedApplicationModel>().Resources
            .OfType<IResourceWithEndpoints>()
            .FirstOrDefault(resource => resource.Name == "aspire-dashboard");
        var found = dashboard?.GetEndpoint("otlp-http") is { Exists: true } endpoint
            ? await endpoint.GetValueAsync(cancellationToken).ConfigureAwait(false)
            : Read(configuration, HttpUrl);
        if (!Uri.TryCreate(found, UriKind.Absolute, out var collector) || collector.Port == 0)
            return null;
        return new(
            collector.AbsoluteUri, configuration["AppHost:OtlpApiKey"],
            collector.Scheme == Uri.UriSchemeHttps ? DevelopmentCertificates(services) : []);
    }

    /// <param name="bundle">A file to write the certificates to.</param>
    public void AddTo(IDictionary<string, string?> environment, string bundle)
    {
        // In milliseconds. By default, metrics would appear once a minute.
        environment["OTEL_METRIC_EXPORT_INTERVAL"] = environment["OTEL_BSP_SCHEDULE_DELAY"] = "1000";
        if (apiKey is not null)
            environment["OTEL_EXPORTER_OTLP_HEADERS"] = $"x-otlp-api-key={Uri.EscapeDataString(apiKey)}";
        // On Windows and macOS, a trusted certificate is in the user's store, which the node reads too.
        if (certificates.Count == 0 || !OperatingSystem.IsLinux())
            return;
        File.WriteAllLines(bundle, certificates);
        environment["SSL_CERT_FILE"] = bundle;
    }

    private static string? Read(IConfiguration configuration, string key) =>
        new[] { configuration[$"ASPIRE_{key}"], configuration[$"DOTNET_{key}"] }
            .FirstOrDefault(value => !string.IsNullOrWhiteSpace(value));

    // Aspire has no stable interface to the certificates that its dashboard serves.
#pragma warning disable ASPIRECERTIFICATES001
    private static string[] DevelopmentCertificates(IServiceProvider services) =>
    [
        .. services.GetRequiredService<IDeveloperCertificateService>().Certificates
            .Select(certificate => certificate.ExportCertificatePem()),
    ];
#pragma warning restore ASPIRECERTIFICATES001
}
