using Akka.Kv.Client;

namespace KvBench.Clients;

/// <summary>Asks our nodes through the .NET client, as an application does. All callers share it.</summary>
internal sealed class NodeLibraryClient(KvClientOptions options) : IStoreClient
{
    private readonly KvClient _kv = new(options);

    public async ValueTask<Answer> Ask(Request request)
    {
        try
        {
            if (request is not Put put)
                return await _kv.GetAsync(((Get)request).Key) is null ? Answer.NoValue : Answer.Success;
            await _kv.PutAsync(put.Key, put.Value);
            return Answer.Success;
        }
        catch (KvException error)
        {
            return new Answer(error.GetType().Name);
        }
    }

    public void Dispose() => _kv.Dispose();
}
