using Akka.Kv.Extensions;
using Akka.Kv.Extensions.Caching;
using Akka.Kv.Extensions.Hosting;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Registers the store as the <see cref="IDistributedCache"/>, in place of any earlier one.</summary>
/// <remarks>It uses the registered <see cref="IKvClient"/>, and is an <see cref="IBufferDistributedCache"/>.</remarks>
public static class KvCacheServiceCollectionExtensions
{
    /// <summary>Registers a cache whose entries are under <paramref name="prefix"/>.</summary>
    public static IServiceCollection AddKvDistributedCache(this IServiceCollection services, string prefix) =>
        services.AddKvDistributedCache(options => options.Prefix = prefix);

    /// <summary>Registers a cache. Its entries are under <c>cache/</c> unless the options say otherwise.</summary>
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
            ReadTimeout(ClientOptionsIn(provider, options.ClientKey)),
            provider.GetService<TimeProvider>() ?? TimeProvider.System,
            provider.GetRequiredService<ILogger<KvDistributedCache>>());
    }

    /// <summary>As long as <see cref="IKvClient.GetOrFailFastAsync"/> takes at most.</summary>
    private static TimeSpan ReadTimeout(KvClientOptions client) =>
        TimeSpan.FromTicks(Math.Min(client.Timeout.Ticks, (client.AttemptTimeout * 1.2).Ticks));

    private static KvClientOptions ClientOptionsIn(IServiceProvider provider, string? key)
    {
        try
        {
            return provider.GetRequiredService<IOptionsMonitor<KvClientOptions>>().Get(key);
        }
        catch (OptionsValidationException)
        {
            // The client is a substitute, for which nobody has named nodes. A real one has refused such options.
            return new();
        }
    }
}
