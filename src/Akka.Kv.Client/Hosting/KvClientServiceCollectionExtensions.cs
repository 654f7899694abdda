using Akka.Kv.Client;
using Akka.Kv.Client.Hosting;
using Microsoft.Extensions.Configuration;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Registers a <see cref="KvClient"/> as a singleton, on top of <see cref="IHttpClientFactory"/>.</summary>
/// <remarks>A later call that names nodes replaces the options of all earlier calls; any other adds to them.</remarks>
public static class KvClientServiceCollectionExtensions
{
    /// <summary>Registers a client of these URLs, or of a connection string.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, params string[] nodes) =>
        services.AddKvClient(From(nodes));

    /// <summary>Registers a client whose options are in a section of the configuration.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, IConfiguration section) =>
        services.AddKvClient(From(section));

    /// <summary>Registers a client. Its options are checked when the host starts.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, Action<KvClientOptions> configure) =>
        new ClientRegistration(key: null, configure).AddTo(services);

    /// <summary>Registers a keyed client of these URLs, or of a connection string.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, params string[] nodes) =>
        services.AddKeyedKvClient(key, From(nodes));

    /// <summary>Registers a keyed client whose options are in a section of the configuration.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, IConfiguration section) =>
        services.AddKeyedKvClient(key, From(section));

    /// <summary>Registers a client for <c>[FromKeyedServices(key)]</c>, with options and handlers of its own.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, Action<KvClientOptions> configure)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return new ClientRegistration(key, configure).AddTo(services);
    }

    private static Action<KvClientOptions> From(string[] nodes)
    {
        var texts = KvClientOptions.NotNull(nodes, nameof(nodes));
        return options => options.WithNodes(texts);
    }

    private static Action<KvClientOptions> From(IConfiguration section)
    {
        ArgumentNullException.ThrowIfNull(section);
        return options => options.Read(section);
    }
}
