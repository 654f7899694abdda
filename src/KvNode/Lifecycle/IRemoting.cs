using KvMessages.Wire;

namespace KvNode.Lifecycle;

/// <summary>How a node reaches actors by name. Nodes are given as <c>host:port</c>.</summary>
internal interface IRemoting
{
    /// <summary>This node's address.</summary>
    string Address { get; }

    /// <summary>
    /// Identifies this run of the node; never 0. Not taken from the clock, which issues no versions while the disk is
    /// full.
    /// </summary>
    uint Run { get; }

    /// <summary>The longest time from the first packet of a connection to the end of its handshake.</summary>
    TimeSpan LongestDial { get; }

    /// <summary>Maximum message size, in bytes.</summary>
    int MaxFrame { get; }

    /// <summary>
    /// Resolves a top-level actor. A remote reference survives restarts of its node; a local actor must already exist.
    /// </summary>
    IActorRef Resolve(string node, string name);

    /// <summary>
    /// Whether a node has answered this one's handshake, but has no connection of its own to this one. False if the
    /// transport does not tell.
    /// </summary>
    bool IsOneWay(string node);

    /// <summary>
    /// Whether that node and this one have both read bytes of the other within this time. False if the transport does
    /// not tell, which it need only do while large messages travel.
    /// </summary>
    bool HasTraffic(string node, TimeSpan within);

    /// <summary>
    /// Queues a frame on the connection to a node, ahead of every message that is sent to that node later. Like a
    /// message, the frame is lost with its connection.
    /// </summary>
    /// <returns>False unless there is a connection that takes such frames, and has room.</returns>
    bool TrySend(string node, ValueFrame frame);

    /// <summary>From now on, the actor gets a <see cref="FrameArrived"/> for each frame that a node sends.</summary>
    void DeliverFramesTo(IActorRef receiver);

    /// <summary>Closes the connections with a node. The next message opens a new one.</summary>
    void Disconnect(string node);
}
