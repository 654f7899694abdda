namespace KvExtensions.Tests;

/// <summary>The states that need no dead node; <see cref="OutageTests"/> has the others.</summary>
[Collection(nameof(SharedRing))]
public sealed class HealthTests(SharedRing ring)
{
    [Fact]
    public async Task An_unknown_api_key_is_unhealthy()
    {
        var result = await Check("unknown", checks => checks.AddKv());
        Assert.Equal(HealthStatus.Unhealthy, result.Status);
        Assert.Contains("API key is missing or unknown", result.Description);
    }

    [Fact]
    public async Task A_narrow_api_key_is_healthy_only_with_a_probe_key_that_it_may_read()
    {
        var result = await Check(ring.CacheOnlyKey, checks => checks.AddKv());
        Assert.Equal(HealthStatus.Unhealthy, result.Status);
        Assert.Contains("probeKey", result.Description);

        result = await Check(ring.CacheOnlyKey, checks => checks.AddKv(probeKey: "cache/health"));
        Assert.Equal(HealthStatus.Healthy, result.Status);
        Assert.Equal(ring.Urls.Select(_ => "ready"), result.Data.Values.Cast<string>());
    }

    [Fact]
    public async Task A_failure_has_the_status_that_was_registered()
    {
        var result = await Check("unknown", checks => checks.AddKv(failureStatus: HealthStatus.Degraded));
        Assert.Equal(HealthStatus.Degraded, result.Status);
    }

    private async Task<HealthReportEntry> Check(string apiKey, Action<IHealthChecksBuilder> add)
    {
        using var app = new Application(
            options =>
            {
                ring.Configure(options);
                options.ApiKey = apiKey;
            },
            services => add(services.AddHealthChecks()));
        return (await app.Get<HealthCheckService>().CheckHealthAsync()).Entries["akka-kv"];
    }
}
