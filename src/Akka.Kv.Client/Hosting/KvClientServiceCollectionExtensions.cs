using Akka.Kv.Client;
using Akka.Kv.Client.Transport;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Registers a <see cref="KvClient"/> as a singleton, on top of <see cref="IHttpClientFactory"/>.</summary>
public static class KvClientServiceCollectionExtensions
{
    /// <summary>Registers a client of these nodes.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, params string[] nodes) =>
        services.AddKvClient(options => options.WithNodes(nodes));

    /// <summary>Registers a client whose options are in a section of the configuration.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, IConfiguration section) =>
        services.AddKvClient(options => options.Read(section));

    /// <summary>Registers a client. Its options are checked when the host starts.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, Action<KvClientOptions> configure)
    {
        services.AddOptions<KvClientOptions>()
            .Configure<ILoggerFactory>((options, loggers) => options.LoggerFactory ??= loggers)
            .Configure(configure)
            .ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<KvClientOptions>, Validator>());
        services.TryAddSingleton(provider =>
        {
            var factory = provider.GetRequiredService<IHttpClientFactory>();
            return new KvClient(OptionsIn(provider), () => factory.CreateClient(KvClient.HttpClientName));
        });
        return services.AddHttpClient(KvClient.HttpClientName, http => http.Timeout = Timeout.InfiniteTimeSpan)
            .ConfigurePrimaryHttpMessageHandler(provider => Connections.CreateHandler(OptionsIn(provider)))
            // Four lines a request are too many for a cache. AddDefaultLogger brings them back.
            .RemoveAllLoggers();
    }

    private static KvClientOptions OptionsIn(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<KvClientOptions>>().Value;

    private sealed class Validator : IValidateOptions<KvClientOptions>
    {
        public ValidateOptionsResult Validate(string? name, KvClientOptions options) =>
            options.Faults().ToList() is [_, ..] faults
                ? ValidateOptionsResult.Fail(faults)
                : ValidateOptionsResult.Success;
    }
}
