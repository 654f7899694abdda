using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Ring;

namespace KvNode.Watches;

/// <summary>Finds, page by page, the keys that a stream must read for the time before its cursors.</summary>
internal interface IBackfill
{
    bool IsDone { get; }

    Dictionary<RingMember, ReplicaRequest> NextPage(HashRing ring);

    /// <summary>Adds the page's keys. A node that has not sent its part loses its cursor.</summary>
    /// <returns>Why the stream must start over even if enough cursors are left; null = it need not.</returns>
    NotEnoughReplicas? Take(Dictionary<RingMember, ReplicaReply> replies, DirtyKeys keys);
}
