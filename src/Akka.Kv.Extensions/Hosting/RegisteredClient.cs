using Microsoft.Extensions.DependencyInjection;

namespace Akka.Kv.Extensions.Hosting;

/// <summary>Finds the application's client.</summary>
internal static class RegisteredClient
{
    /// <summary>The <see cref="IKvClient"/>, which may be a substitute; else a bare <see cref="KvClient"/>.</summary>
    /// <param name="user">The call that needs it.</param>
    /// <param name="key">Null for the client without one.</param>
    public static IKvClient In(IServiceProvider services, string user, string? key) =>
        Find<IKvClient>(services, key) ?? Find<KvClient>(services, key)
        ?? throw new InvalidOperationException(
            $"{user} needs a KvClient. Call services."
            + (key is null ? "AddKvClient(...)" : $"AddKeyedKvClient(\"{key}\", ...)")
            + " as well, or register an IKvClient.");

    private static T? Find<T>(IServiceProvider services, string? key)
        where T : class => key is null ? services.GetService<T>() : services.GetKeyedService<T>(key);
}
