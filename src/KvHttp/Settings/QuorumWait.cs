namespace KvHttp.Settings;

/// <summary>How long the node's requests are waiting for the slowest replica that a quorum needs.</summary>
/// <param name="key">Null = the worst case, a key whose replicas are the ring's slowest nodes.</param>
/// <param name="quorum">Null = only this node is asked.</param>
internal delegate TimeSpan QuorumWait(Key? key, Quorum? quorum, bool isWrite);
