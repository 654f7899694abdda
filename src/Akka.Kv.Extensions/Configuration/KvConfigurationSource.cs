using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Extensions.Configuration;

/// <param name="Client">Called for each watch, since a builder may build and dispose of several providers.</param>
/// <param name="OwnsClient">Whether a watch disposes of the client that it got.</param>
/// <param name="Path">A key or a prefix, as the user gave it.</param>
internal sealed record KvConfigurationSource(
    Func<IKvClient> Client, bool OwnsClient, string Path, KvConfigurationOptions Options) : IConfigurationSource
{
    /// <summary>The key that may hold a document; null if the path is only a prefix.</summary>
    public string? Key => Path is [] or [.., '/' or ':'] ? null : Path;

    public string Prefix => Key is null ? Path : Path + '/';

    public IConfigurationProvider Build(IConfigurationBuilder builder) => new KvConfigurationProvider(this);

    /// <summary>Calls the user's handler, whose failure must not end a watch.</summary>
    public void Report(KvConfigurationException error)
    {
        try
        {
            Options.OnError(error);
        }
        catch (Exception e)
        {
            Console.Error.WriteLine($"{error.Message} OnError failed on this: {e}");
        }
    }
}
