namespace KvNode.Peers;

/// <summary>Tells an asker that the peer's answer will not come.</summary>
internal sealed record PeerLost(string Reason);
