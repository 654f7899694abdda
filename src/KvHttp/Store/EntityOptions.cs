using KvHttp.Traffic;
using KvMessages;
using KvMessages.Client;

namespace KvHttp.Store;

/// <summary>A validated entity request, without its body.</summary>
internal readonly record struct EntityOptions(
    Operation Operation, Key Key, Quorum Quorum, TimeSpan Timeout, long? ExpiresAt)
{
    public ClientRequest ToRequest(ReadOnlyMemory<byte> value) => Operation switch
    {
        Operation.Put => new PutEntity(Key, Quorum, Timeout, value, ExpiresAt),
        Operation.Delete => new DeleteEntity(Key, Quorum, Timeout),
        _ => new GetEntity(Key, Quorum, Timeout),
    };
}
