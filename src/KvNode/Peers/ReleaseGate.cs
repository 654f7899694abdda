using System.Collections.Concurrent;
using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>
/// The one check of other nodes' releases, by the <see cref="PeerProtocol"/> in their probes and gossip. Until a node
/// is admitted, this one does not serve it, count its answers to probes, or merge its ring. So no other code meets an
/// older release. Thread-safe.
/// </summary>
internal sealed class ReleaseGate
{
    /// <summary>Why a node cannot take part, worded to follow its name.</summary>
    public const string Refusal =
        $"runs a release older than {Oldest}, which cannot share a ring with this one. Either upgrade all nodes to "
        + $"{Oldest} first, or stop all nodes and then start them with this release. See docs/operate/upgrade.md";

    private const string Oldest = "1.1.0-alpha.0.2418";

    private readonly ConcurrentDictionary<string, bool> _isAdmitted = new(StringComparer.OrdinalIgnoreCase);

    public static bool Knows(uint protocol) => protocol != PeerProtocol.None;

    /// <summary>Ends a start that has met this node, which is refused.</summary>
    public static IOException FailedStart(string node) => new($"the member {node} {Refusal}");

    /// <param name="node">As <c>host:port</c>.</param>
    public bool Admits(string node) => _isAdmitted.GetValueOrDefault(node);

    /// <summary>A node's latest message decides, since the node may have come back with another release.</summary>
    public bool TryAdmit(string node, uint protocol) => _isAdmitted[node] = Knows(protocol);

    /// <exception cref="IOException">One of these nodes is refused.</exception>
    public void ThrowIfRefused(IEnumerable<string> members)
    {
        if (members.FirstOrDefault(member => !_isAdmitted.GetValueOrDefault(member, true)) is { } refused)
            throw FailedStart(refused);
    }
}
