using Akka.Kv.Client;
using Akka.Kv.Client.Hosting;
using Microsoft.Extensions.Configuration;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Registers a <see cref="KvClient"/> as a singleton, on top of <see cref="IHttpClientFactory"/>.</summary>
/// <remarks>A later call that names nodes replaces the options of all earlier calls; any other adds to them.</remarks>
public static class KvClientServiceCollectionExtensions
{
    /// <summary>Registers a client of these URLs, of a connection string, or of the one with this name.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, params string[] nodes) =>
        new ClientRegistration(key: null, From(nodes)).AddTo(services);

    /// <summary>Registers a client whose options are in a section of the configuration.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, IConfiguration section) =>
        services.AddKvClient(From(section));

    /// <summary>Registers a client. Its options are checked when the host starts.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKvClient(this IServiceCollection services, Action<KvClientOptions> configure) =>
        new ClientRegistration(key: null, From(configure)).AddTo(services);

    /// <summary>Registers a keyed client of these URLs, of a connection string, or of the one with this name.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, params string[] nodes) =>
        AddKeyed(services, key, From(nodes));

    /// <summary>Registers a keyed client whose options are in a section of the configuration.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, IConfiguration section) =>
        services.AddKeyedKvClient(key, From(section));

    /// <summary>Registers a client for <c>[FromKeyedServices(key)]</c>, with options and handlers of its own.</summary>
    /// <returns>The builder of its <see cref="HttpClient"/>, for handlers of your own.</returns>
    public static IHttpClientBuilder AddKeyedKvClient(
        this IServiceCollection services, string key, Action<KvClientOptions> configure) =>
        AddKeyed(services, key, From(configure));

    private static IHttpClientBuilder AddKeyed(
        IServiceCollection services, string key, Action<KvClientOptions, IServiceProvider> configure)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return new ClientRegistration(key, configure).AddTo(services);
    }

    private static Action<KvClientOptions, IServiceProvider> From(Action<KvClientOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        return (options, _) => configure(options);
    }

    private static Action<KvClientOptions, IServiceProvider> From(string[] nodes)
    {
        var texts = KvClientOptions.NotNull(nodes, nameof(nodes));
        return texts is [var text] && IsName(text)
            ? (options, provider) => ReadNamed(text, provider, options)
            : (options, _) => options.WithNodes(texts);
    }

    /// <summary>Every URL has a colon, and every connection string an equals sign.</summary>
    private static bool IsName(string text) =>
        text.Length > 0 && text.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.');

    private static void ReadNamed(string text, IServiceProvider provider, KvClientOptions options)
    {
        var name = new ConnectionName(text);
        if (!name.TryRead(provider.GetService<IConfiguration>(), options))
        {
            throw new ArgumentException(
                $"'{text}' is not an HTTP URL, and {name.IsNotSet}. Write a URL as http://host:port, or set the "
                + "connection string, as WithReference does in an Aspire AppHost.");
        }
    }

    private static Action<KvClientOptions> From(IConfiguration section)
    {
        ArgumentNullException.ThrowIfNull(section);
        return options => options.Read(section);
    }
}
