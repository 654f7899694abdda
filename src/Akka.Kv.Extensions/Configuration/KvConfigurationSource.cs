using Akka.Kv.Client;
using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Extensions.Configuration;

/// <param name="Client">Called for each watch, since a builder may build and dispose of several providers.</param>
/// <param name="OwnsClient">Whether a watch disposes of the client that it got.</param>
internal sealed record KvConfigurationSource(
    Func<KvClient> Client, bool OwnsClient, string Prefix, KvConfigurationOptions Options) : IConfigurationSource
{
    public IConfigurationProvider Build(IConfigurationBuilder builder) => new KvConfigurationProvider(this);
}
