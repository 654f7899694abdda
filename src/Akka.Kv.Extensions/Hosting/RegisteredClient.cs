using Akka.Kv.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Akka.Kv.Extensions.Hosting;

/// <summary>Finds the application's client.</summary>
internal static class RegisteredClient
{
    /// <param name="user">The call that needs it.</param>
    public static KvClient In(IServiceProvider services, string user) => services.GetService<KvClient>()
        ?? throw new InvalidOperationException($"{user} needs a KvClient. Call services.AddKvClient(...) as well.");
}
