using Akka.Kv.Client;
using Microsoft.AspNetCore.DataProtection;
using OpenTelemetry.Trace;

var builder = WebApplication.CreateBuilder(args);
var ring = new KvClientOptions().ReadConnectionString(builder.Configuration, "kv");

// As in Aspire's template: retries, timeouts and a circuit breaker for every HttpClient.
builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());

// Aspire names its dashboard here. The nodes trace a request only if the application does.
if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is not null)
{
    builder.Services.AddOpenTelemetry().WithTracing(tracing => tracing
        .AddSource("Microsoft.AspNetCore", "System.Net.Http", "Akka.Kv.Client")
        .AddOtlpExporter());
}

builder.Configuration.AddKv(ring, "visits/config/");
builder.Services.AddKvClient("kv");
builder.Services.AddKvDistributedCache("visits/cache/");
builder.Services.AddDataProtection().SetApplicationName("visits").PersistKeysToKv("visits/keys/");
builder.Services.AddHealthChecks().AddKv();
builder.Services.AddSession();

var app = builder.Build();
app.UseSession();
app.MapHealthChecks("/health");

app.MapGet("/", async (HttpContext http, IKvClient kv, IConfiguration settings, CancellationToken aborted) =>
{
    // No visit is lost, however many instances count.
    var total = await kv.IncrementAsync("visits/total", cancellationToken: aborted);

    // Without LoadAsync, the session would block a thread to read the cache.
    await http.Session.LoadAsync(aborted);
    var yours = (http.Session.GetInt32("visits") ?? 0) + 1;
    http.Session.SetInt32("visits", yours);
    // Stored before the answer leaves, so that the next request finds it at any instance.
    await http.Session.CommitAsync(aborted);

    return $"{settings["Greeting"]}! Your visits: {yours}. All visits: {total}.\n";
});

app.Run();
