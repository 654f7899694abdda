using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Time.Testing;

namespace KvExtensions.Tests.Support;

/// <summary>An application whose only client is a <see cref="HeldStore"/>, and whose clock stands still.</summary>
internal sealed class HeldCache : IDisposable
{
    /// <param name="store">Null for one of its own.</param>
    public HeldCache(HeldStore? store = null)
    {
        Store = store ?? HeldStore.New();
        var services = new ServiceCollection().AddFakeLogging().AddSingleton<TimeProvider>(Time);
        services.AddKeyedSingleton("held", Store.Client).AddKvDistributedCache(options => options.ClientKey = "held");
        services.AddHybridCache();
        Services = services.BuildServiceProvider();
    }

    public HeldStore Store { get; }

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));

    public ServiceProvider Services { get; }

    public IDistributedCache Cache => Services.GetRequiredService<IDistributedCache>();

    public Task<string?> Read() => Cache.GetStringAsync("k");

    /// <param name="value">Null to remove the entry.</param>
    public Task Write(string? value) => value is null ? Cache.RemoveAsync("k") : Cache.SetStringAsync("k", value);

    public void Dispose() => Services.Dispose();
}
