using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class KeyedClientTests(SharedRing ring)
{
    [Fact]
    public async Task Cache_keys_and_health_check_can_use_a_keyed_client()
    {
        var services = new ServiceCollection();
        var prefix = SharedRing.NewPrefix();
        services.AddKeyedKvClient("second", ring.Configure);
        services.AddKvDistributedCache(options => (options.ClientKey, options.Prefix) = ("second", prefix));
        services.AddDataProtection().PersistKeysToKeyedKv("second", $"{prefix}keys");
        services.AddHealthChecks().AddKeyedKv("second");
        await using var provider = services.BuildServiceProvider();

        await provider.GetRequiredService<IDistributedCache>().SetStringAsync("k", "v");
        provider.GetDataProtector("test").Protect("secret");
        var health = await provider.GetRequiredService<HealthCheckService>().CheckHealthAsync();

        Assert.Equal(2, await ring.Client.ListKeysAsync(prefix).CountAsync());
        Assert.Equal(HealthStatus.Healthy, health.Entries["akka-kv:second"].Status);
    }
}
