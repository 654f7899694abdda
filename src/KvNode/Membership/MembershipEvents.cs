using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Membership.MembershipEvents))]

namespace KvNode.Membership;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class MembershipEvents
{
    [LogEvent(2201, "configured", "stored")]
    public const string RingConfiguredOtherwise =
        "kv.ring.nodes names {0}, but the ring of this node's data folder has {1}: that one counts. See docs/ring.md";

    [LogEvent(2202, "change")]
    public const string RingChanged = "ring: {0}";

    [LogEvent(2203, "pause", "reason")]
    public const string RingNotSaved = "the ring has changed, and cannot be saved; again in {0} ms: {1}";

    [LogEvent(2204, "peer", "reason")]
    public const string RingUnreadable =
        "what {0} says of the ring cannot be read, was it sent by a later release? {1}";

    [LogEvent(2205, "peer", "reason")]
    public const string RingIsOther =
        "{0} belongs to another ring, and the two are never merged: {1}. If {0} is to be here, see that it has the "
        + "right data folder, and start it with --join and this node's address";

    [LogEvent(2206, "reason")]
    public const string RingApart = "this node is not ready, and refuses all requests: {0}";

    [LogEvent(2207)]
    public const string RingShared = "this node shares its ring again, and serves";

    [LogEvent(2208)]
    public const string RestartsToJoin = "a ring has taken this node in: it restarts as a part of that ring";

    [LogEvent(2209, "reason")]
    public const string JoinFailed = "a ring has taken this node in, but that ring cannot be saved: {0}";

    [LogEvent(2210, "peer")]
    public const string JoinerHasRing =
        "{0} is to join, and still has a ring of its own. If it has data, start it with --join and this node's address";

    [LogEvent(2211, "peer")]
    public const string Rejoins =
        "this node has started with a new data folder, but is a member of the ring of {0}: it rejoins that ring, and "
        + "will be refilled";

    [LogEvent(2212, "peer", "reason")]
    public const string RejoinRefused =
        "this node is a member of the ring of {0}, but cannot rejoin it, and refuses all requests: {1}";

    [LogEvent(2213, "configured", "held")]
    public const string CopiesConfiguredOtherwise =
        "kv.replication.default-from is {0} on this node, but {1} in the ring, and the ring's value applies. Correct "
        + "the setting, or change the ring's with 'pbm kv copies {0}'";

    [LogEvent(2214, "peer", "its", "configured")]
    public const string CopiesDiffer =
        "kv.replication.default-from is {1} on {0}, but {2} on this node. Reads may miss writes until all nodes have "
        + "started with this release, or have the same value";

    [LogEvent(2215, "peer")]
    public const string PeerOutdated =
        "{0} runs an earlier release than this ring requires, and cannot take part. Upgrade that node";

    [LogEvent(2216, "peer")]
    public const string PeerLacksTags =
        "the storage class of {0} cannot keep the tags that this ring's conditional writes need, so that node cannot "
        + "take part. Give it another storage class, or take it out of the ring";

    [LogEvent(2217, "peer", "reason")]
    public const string LevelUnsupported = "this node cannot take part in the ring of {0}: {1}";

    [LogEvent(2601, "members")]
    public const string ClusterGivenUp = "this node's cluster of {0} has met a stronger one: it goes over";
}
