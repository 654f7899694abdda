using KvHttp.Reports;
using KvNode.Lifecycle;

namespace KvNode.Hosting;

/// <summary>Exposes the node's status to the health routes.</summary>
internal sealed class NodeHealth(NodeStatus status) : INodeHealth
{
    /// <summary>Always true: the process exits when its actor system terminates.</summary>
    public bool Live => true;

    public bool Ready => status.IsReady;

    public bool Reports => status.HasStarted;

    public string Reason => status.Reason ?? $"the node is {NodeStates.NameOf(status.State)}";
}
