using Akka.Kv.Extensions;
using Akka.Kv.Extensions.Caching;
using Akka.Kv.Extensions.Hosting;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Registers the store as the <see cref="IDistributedCache"/>, in place of any earlier one.</summary>
/// <remarks>The cache uses the client of <c>AddKvClient</c>, and is an <see cref="IBufferDistributedCache"/>.</remarks>
public static class KvCacheServiceCollectionExtensions
{
    /// <summary>Registers a cache whose entries lie under <paramref name="prefix"/>.</summary>
    public static IServiceCollection AddKvDistributedCache(this IServiceCollection services, string prefix) =>
        services.AddKvDistributedCache(options => options.Prefix = prefix);

    /// <summary>Registers a cache. Its entries lie under <c>cache/</c> unless the options say otherwise.</summary>
    public static IServiceCollection AddKvDistributedCache(
        this IServiceCollection services, Action<KvCacheOptions>? configure = null)
    {
        services.AddLogging().AddOptions<KvCacheOptions>()
            .Configure(options => configure?.Invoke(options))
            .Validate(
                options => CacheKeys.IsPrefix(options.Prefix),
                $"The cache's prefix must be valid text of at most {CacheKeys.MaxPrefixSize} bytes of UTF-8.")
            .ValidateOnStart();
        return services.RemoveAll<IDistributedCache>().AddSingleton<IDistributedCache>(CreateCache);
    }

    private static KvDistributedCache CreateCache(IServiceProvider provider)
    {
        var options = provider.GetRequiredService<IOptions<KvCacheOptions>>().Value;
        return new(
            RegisteredClient.In(provider, nameof(AddKvDistributedCache), options.ClientKey), options.Prefix,
            provider.GetService<TimeProvider>() ?? TimeProvider.System,
            provider.GetRequiredService<ILogger<KvDistributedCache>>());
    }
}
