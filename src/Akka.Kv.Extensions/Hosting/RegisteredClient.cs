using Akka.Kv.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Akka.Kv.Extensions.Hosting;

/// <summary>Finds the application's client.</summary>
internal static class RegisteredClient
{
    /// <param name="user">The call that needs it.</param>
    /// <param name="key">Null for the client without one.</param>
    public static KvClient In(IServiceProvider services, string user, string? key) =>
        (key is null ? services.GetService<KvClient>() : services.GetKeyedService<KvClient>(key))
        ?? throw new InvalidOperationException(
            $"{user} needs a KvClient. Call services."
            + (key is null ? "AddKvClient(...)" : $"AddKeyedKvClient(\"{key}\", ...)") + " as well.");
}
