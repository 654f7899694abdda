using Akka.Kv.Client.Transport.Http;
using Akka.Kv.Client.Transport.SendOnce;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;

namespace Akka.Kv.Client.Hosting;

/// <summary>Sets up a client's handlers in the application's <see cref="IHttpClientFactory"/>.</summary>
internal static class HandlerChain
{
    /// <summary>By name, so that the client needs neither package.</summary>
    private static readonly string[] ResilienceHandlers = ["ResilienceHandler", "PolicyHttpMessageHandler"];

    public static IHttpClientBuilder Add(
        IServiceCollection services, string name, Func<IServiceProvider, KvClientOptions> options)
    {
        services.PostConfigure<HttpClientFactoryOptions>(
            name, factory => factory.HttpMessageHandlerBuilderActions.Add(AddGuard));
        return services.AddHttpClient(name, http => http.Timeout = Timeout.InfiniteTimeSpan)
            .ConfigurePrimaryHttpMessageHandler(provider => Connections.CreateHandler(options(provider)))
            .ConfigureAdditionalHttpMessageHandlers((handlers, _) => RemoveResilience(handlers))
            // Four lines a request are too many for a cache. AddDefaultLogger brings them back.
            .RemoveAllLoggers();
    }

    /// <summary>The application may have replaced the innermost handler, which keeps loopback from the proxy.</summary>
    public static bool UsesDefaultProxy(HttpMessageHandler? handler) => handler is DelegatingHandler outer
        ? UsesDefaultProxy(outer.InnerHandler)
        : handler is SocketsHttpHandler { UseProxy: true, Proxy: null }
            or HttpClientHandler { UseProxy: true, Proxy: null };

    /// <summary>
    /// Such a handler retries one node where the client would ask another, and has one breaker for all nodes. The
    /// application's defaults are in the list by now, whenever they were registered.
    /// </summary>
    private static void RemoveResilience(IList<DelegatingHandler> handlers)
    {
        foreach (var handler in handlers.Where(handler => IsResilience(handler.GetType())).ToList())
            handlers.Remove(handler);
    }

    private static bool IsResilience(Type type) => ResilienceHandlers.Contains(type.Name)
        && type.Namespace?.StartsWith("Microsoft.Extensions.Http", StringComparison.Ordinal) == true;

    private static void AddGuard(HttpMessageHandlerBuilder builder)
    {
        if (!builder.AdditionalHandlers.OfType<WriteGuard>().Any())
            builder.AdditionalHandlers.Add(new WriteGuard());
    }
}
