using Akka.Actor;

namespace KvNode.Lifecycle;

/// <summary>How a node reaches actors by name. Nodes are given as <c>host:port</c>.</summary>
internal interface IRemoting
{
    /// <summary>This node's.</summary>
    string Address { get; }

    /// <summary>
    /// Another number after each start of this node, never 0. It is no version of the clock, which has none while the
    /// disk is full.
    /// </summary>
    uint Run { get; }

    /// <summary>The longest time from the first packet of a connection to the end of its handshake.</summary>
    TimeSpan LongestDial { get; }

    /// <summary>Bytes of the longest message.</summary>
    int MaxFrame { get; }

    /// <summary>
    /// A top-level actor of a node. Another node's stays valid when that node restarts; this node's must exist already.
    /// </summary>
    IActorRef Resolve(string node, string name);

    /// <summary>Closes the connections with a node. The next message opens a new one.</summary>
    void Disconnect(string node);
}
