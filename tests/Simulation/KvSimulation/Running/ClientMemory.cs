namespace KvSimulation.Running;

/// <summary>Returns the requests' memory, and counts those that a node has refused for lack of it.</summary>
internal sealed class ClientMemory(Cluster cluster)
{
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
