using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Transport.Calls;

/// <summary>The nodes that the pages of one listing or deletion have left out. Each is reported once.</summary>
internal sealed class LeftOutNodes(Ring ring)
{
    private readonly HashSet<string> _reported = [];

    /// <summary>
    /// The node to ask for the next page; null = any. A node that has left a slow one out remembers that, whereas each
    /// other node would first wait for the slow one.
    /// </summary>
    public Node? PreferredNode { get; private set; }

    public void Note(Answer page, LogLevel level)
    {
        var nodes = LeftOutHeader.NodesIn(page);
        PreferredNode = nodes.Length > 0 ? page.Node : null;
        foreach (var node in nodes)
        {
            if (_reported.Add(node))
                ring.ReportLeftOut(node, level);
        }
    }
}
