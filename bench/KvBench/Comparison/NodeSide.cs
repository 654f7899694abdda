using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>A ring of our nodes. The first takes the load, with the default quorum of two of three copies.</summary>
internal sealed class NodeSide(string name, IReadOnlyList<Server> nodes) : Side(name, nodes)
{
    public override StoreClient Connect() => new NodeClient(Servers[0].Url);

    public override void Tidy()
    {
        // Nodes compact by themselves, and are charged for it.
    }

    /// <summary>A write that needs every node fails while any counts a peer as down.</summary>
    protected override Task<Answer> Check() =>
        Task.FromResult(ProbeAll(node => new NodeClient(node, $"&ack={Servers.Count}&from={Servers.Count}")));
}
