using KvHttp.Reports;
using KvNode.Lifecycle;

namespace KvNode.Hosting;

/// <summary>What the listener says of the node.</summary>
internal sealed class NodeHealth(NodeStatus status) : INodeHealth
{
    /// <summary>A process that answers at all is alive: it ends by itself when its actor system has.</summary>
    public bool Live => true;

    public bool Ready => status.IsReady;

    public string Reason => status.Reason ?? $"the node is {status.State}";
}
