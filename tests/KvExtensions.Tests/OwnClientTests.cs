namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class OwnClientTests(SharedRing ring)
{
    private readonly string _prefix = SharedRing.NewPrefix();
    private readonly ConcurrentQueue<string> _calls = new();

    [Theory]
    [InlineData("alone", null)]
    [InlineData("alone", "second")]
    [InlineData("replaced", null)]
    [InlineData("replaced", "second")]
    [InlineData("decorated", null)]
    [InlineData("decorated", "second")]
    public async Task Data_protection_and_the_health_check_call_the_registered_interface(string setup, string? key)
    {
        var services = new ServiceCollection();
        if (setup == "replaced")
            AddClient(services, key, options => options.WithNodes($"http://127.0.0.1:{FreePorts.Next()}"));
        if (setup == "decorated")
            AddClient(services, key, ring.Configure);
        services.AddKeyedSingleton<IKvClient>(key, (all, _) => StandIn.Before(
            setup == "decorated" ? all.GetRequiredKeyedService<KvClient>(key) : ring.Client, _calls.Enqueue));
        services.AddDataProtection().PersistKeysToKeyedKv(key, _prefix);
        services.AddHealthChecks().AddKeyedKv(key, "ring");
        await using var provider = services.BuildServiceProvider();

        var protector = provider.GetDataProtector("test");
        Assert.Equal("secret", protector.Unprotect(protector.Protect("secret")));
        var health = (await provider.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["ring"];

        Assert.Equal(HealthStatus.Healthy, health.Status);
        Assert.Equal(ring.Urls.Select(_ => "ready"), health.Data.Values.Cast<string>());
        Assert.Equal(["CheckNodesAsync", "GetOrFailFastAsync", "ListAsync", "PutAsync"], _calls.Distinct().Order());
    }

    [Fact]
    public async Task A_client_that_is_registered_only_as_its_class_is_found()
    {
        var services = new ServiceCollection().AddLogging().AddSingleton(_ => new KvClient(ring.Options()));
        services.AddHealthChecks().AddKv();
        await using var provider = services.BuildServiceProvider();

        var health = await provider.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Healthy, health.Status);
    }

    [Fact]
    public async Task Settings_are_loaded_and_followed_through_a_decorator()
    {
        await ring.Client.PutAsync(_prefix + "shop/A", "1");
        using var settings = new ConfigurationManager();
        settings.AddKv(StandIn.Before(ring.Client, _calls.Enqueue), _prefix + "shop");
        Assert.Equal("1", settings["A"]);

        await ring.Client.PutAsync(_prefix + "shop", """{ "B": 2 }""");
        await Eventually.Holds(() => settings["B"] == "2", "the new document arrives");
        Assert.Equal(["WatchAsync", "WatchPrefixAsync"], _calls.Distinct().Order());
    }

    private static void AddClient(IServiceCollection services, string? key, Action<KvClientOptions> configure) =>
        _ = key is null ? services.AddKvClient(configure) : services.AddKeyedKvClient(key, configure);
}
