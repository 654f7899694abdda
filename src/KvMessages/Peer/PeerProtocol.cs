namespace KvMessages.Peer;

/// <summary>The number by which a node tells whether it can work with a peer. Probes and gossip carry it.</summary>
internal static class PeerProtocol
{
    /// <summary>The releases before 1.1.0-alpha.0.2418 send no number.</summary>
    public const uint None = 0;

    /// <summary>Raise it in a release that later ones must tell from its predecessor.</summary>
    public const uint Current = 1;
}
