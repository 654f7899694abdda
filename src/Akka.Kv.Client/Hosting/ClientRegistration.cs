using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Akka.Kv.Client.Hosting;

/// <summary>One call of <c>AddKvClient</c> or <c>AddKeyedKvClient</c>.</summary>
/// <param name="key">Null for the client without one.</param>
internal sealed class ClientRegistration(string? key, Action<KvClientOptions, IServiceProvider> configure)
{
    private string OptionsName => key ?? Options.DefaultName;

    private string HttpName => key is null ? KvClient.HttpClientName : $"{KvClient.HttpClientName}:{key}";

    public IHttpClientBuilder AddTo(IServiceCollection services)
    {
        services.AddSingleton(this).AddOptions<KvClientOptions>(OptionsName)
            .Configure<ILoggerFactory>((options, loggers) => options.LoggerFactory ??= loggers)
            .Configure<IServiceProvider>(Configure)
            .ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<KvClientOptions>, Validator>());
        // The key null stands for an ordinary service.
        services.Replace(ServiceDescriptor.KeyedSingleton(key, (provider, _) => Create(provider)));
        services.Replace(ServiceDescriptor.KeyedSingleton<IKvClient>(
            key, (provider, _) => provider.GetRequiredKeyedService<KvClient>(key)));
        return HandlerChain.Add(services, HttpName, OptionsIn);
    }

    /// <summary>A later call that names nodes replaces this one wholly: its ring must not get this API key.</summary>
    private void Configure(KvClientOptions options, IServiceProvider provider)
    {
        var later = provider.GetServices<ClientRegistration>().Reverse().TakeWhile(other => other != this);
        if (!later.Any(other => other.OptionsName == OptionsName && other.NamesNodes(provider)))
            configure(options, provider);
    }

    private bool NamesNodes(IServiceProvider provider)
    {
        var options = new KvClientOptions();
        configure(options, provider);
        return options.Nodes.Count > 0;
    }

    private KvClient Create(IServiceProvider provider)
    {
        var factory = provider.GetRequiredService<IHttpClientFactory>();
        var handlers = provider.GetRequiredService<IHttpMessageHandlerFactory>();
        var name = HttpName;
        return new(
            OptionsIn(provider), () => factory.CreateClient(name),
            mayProxyLoopback: () => HandlerChain.UsesDefaultProxy(handlers.CreateHandler(name)));
    }

    private KvClientOptions OptionsIn(IServiceProvider provider) => key is null
        ? provider.GetRequiredService<IOptions<KvClientOptions>>().Value
        : provider.GetRequiredService<IOptionsMonitor<KvClientOptions>>().Get(key);

    private sealed class Validator : IValidateOptions<KvClientOptions>
    {
        public ValidateOptionsResult Validate(string? name, KvClientOptions options) =>
            options.Faults().Select(fault => name is [_, ..] ? $"Client '{name}': {fault}" : fault).ToList()
                is [_, ..] faults
                ? ValidateOptionsResult.Fail(faults)
                : ValidateOptionsResult.Success;
    }
}
