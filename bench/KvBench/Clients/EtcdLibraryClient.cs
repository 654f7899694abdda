using Grpc.Core;
using KvBench.Clients.Etcd;

namespace KvBench.Clients;

/// <summary>Asks etcd through <c>Grpc.Net.Client</c>, as an application does. Callers may share it.</summary>
internal sealed class EtcdLibraryClient : IStoreClient
{
    private readonly Grpc.Net.Client.GrpcChannel _channel;
    private readonly KV.KVClient _kv;

    public EtcdLibraryClient(Uri member)
    {
        _channel = Grpc.Net.Client.GrpcChannel.ForAddress(member);
        _kv = new(_channel);
    }

    public async ValueTask<Answer> Ask(Request request)
    {
        try
        {
            if (request is Put put)
            {
                await _kv.PutAsync(EtcdClient.CallOf(put));
                return Answer.Success;
            }

            var reply = await _kv.RangeAsync(EtcdClient.RangeOf(((Get)request).Key));
            return reply.Entries.Count == 1 ? Answer.Success : Answer.NoValue;
        }
        catch (RpcException error)
        {
            return new Answer($"{error.StatusCode}: {error.Status.Detail}");
        }
    }

    public void Dispose() => _channel.Dispose();
}
