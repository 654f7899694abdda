using Akka.Kv.Extensions.DataProtection;
using Akka.Kv.Extensions.Hosting;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;

namespace Microsoft.AspNetCore.DataProtection;

/// <summary>Keeps the keys of Data Protection in the store, through the registered <c>IKvClient</c>.</summary>
public static class KvDataProtectionBuilderExtensions
{
    /// <summary>Stores the key ring under a prefix, which gets a final <c>/</c> if it has none.</summary>
    /// <remarks>The keys are not encrypted unless a <c>ProtectKeysWith</c> method is called too.</remarks>
    public static IDataProtectionBuilder PersistKeysToKv(
        this IDataProtectionBuilder builder, string prefix = "data-protection/") =>
        builder.PersistKeysToKeyedKv(clientKey: null, prefix);

    /// <summary>As <see cref="PersistKeysToKv"/>, through a client of <c>AddKeyedKvClient</c>.</summary>
    public static IDataProtectionBuilder PersistKeysToKeyedKv(
        this IDataProtectionBuilder builder, string? clientKey, string prefix = "data-protection/")
    {
        ArgumentException.ThrowIfNullOrEmpty(prefix);
        builder.Services.AddLogging().AddOptions<KeyManagementOptions>().Configure<IServiceProvider>(
            (options, services) => options.XmlRepository = new KvXmlRepository(
                RegisteredClient.In(services, nameof(PersistKeysToKv), clientKey),
                prefix.EndsWith('/') ? prefix : prefix + '/',
                services.GetRequiredService<ILogger<KvXmlRepository>>()));
        return builder;
    }
}
