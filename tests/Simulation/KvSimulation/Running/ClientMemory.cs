namespace KvSimulation.Running;

/// <summary>
/// Gives requests their memory leases, as the listener does, in the runs in which memory may be short. It counts the
/// requests that a node has refused for lack of it.
/// </summary>
internal sealed class ClientMemory(Cluster cluster)
{
    /// <returns>The request with a lease that <see cref="End"/> returns, if it needs one.</returns>
    public T Lend<T>(Machine machine, T request)
        where T : ClientRequest => cluster.Refusals.ArePossible && machine.Node is { } node
        ? (T)((ClientRequest)request with { Memory = node.ClientMemory.Lease() })
        : request;

    /// <param name="reply">Null = the client has got none.</param>
    public void End(ClientRequest request, ClientReply? reply)
    {
        request.Memory?.Dispose();
        Count(request, reply);
    }

    public void Count(ClientRequest request, ClientReply? reply)
    {
        if (reply is Unavailable { Detail: MemoryLease.Refusal })
            cluster.Reached.Add($"no memory: {KindOf(request)}");
    }

    private static string KindOf(ClientRequest request) => request switch
    {
        GetEntity => "read",
        TransactionRequest => "transaction",
        WatchRequest => "watch",
        AddEntity or ExpireEntity or { Condition: not null } => "ballot",
        _ => "other request",
    };
}
