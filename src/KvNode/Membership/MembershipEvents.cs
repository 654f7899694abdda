using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Membership.MembershipEvents))]

namespace KvNode.Membership;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class MembershipEvents
{
    [LogEvent(2201, "configured", "stored")]
    public const string RingConfiguredOtherwise =
        "kv.ring.nodes names {0}, but the ring stored in the data folder has {1}; using the stored ring. See "
        + "docs/operate/troubleshoot.md";

    [LogEvent(2202, "change")]
    public const string RingChanged = "ring: {0}";

    [LogEvent(2203, "pause", "reason")]
    public const string RingNotSaved = "cannot save the changed ring; retrying in {0} ms: {1}";

    [LogEvent(2204, "peer", "reason")]
    public const string RingUnreadable =
        "the ring sent by {0} cannot be read; that node may run a later release: {1}";

    [LogEvent(2205, "peer", "reason")]
    public const string RingIsOther =
        "{0} belongs to another ring and is ignored: {1}. If {0} should be in this ring, check that it has the "
        + "right data folder, and start it with --join and this node's address";

    [LogEvent(2206, "reason")]
    public const string RingApart = "this node is not ready and refuses all requests: {0}";

    [LogEvent(2207)]
    public const string RingShared = "ring conflict resolved; accepting requests again";

    [LogEvent(2208)]
    public const string RestartsToJoin = "this node was added to a ring; restarting in-process to join that ring";

    [LogEvent(2209, "reason")]
    public const string JoinFailed = "this node was added to a ring, but cannot save that ring: {0}";

    [LogEvent(2210, "peer")]
    public const string JoinerHasRing =
        "{0} was added to this ring, but still has a ring of its own. If that node has data, start it with --join and "
        + "this node's address";

    [LogEvent(2211, "peer")]
    public const string Rejoins =
        "this node started with a new data folder, but is a member of the ring of {0}; rejoining that ring for a "
        + "refill";

    [LogEvent(2212, "peer", "reason")]
    public const string RejoinRefused =
        "this node is a member of the ring of {0}, but cannot rejoin it; refusing all requests: {1}";

    [LogEvent(2213, "configured", "held")]
    public const string CopiesConfiguredOtherwise =
        "kv.replication.default-from is {0} on this node, but {1} in the ring; using the ring's value. Correct "
        + "the setting, or change the ring's value with 'pbm kv copies {0}'";

    [LogEvent(2214, "peer", "its", "configured")]
    public const string CopiesDiffer =
        "kv.replication.default-from is {1} on {0}, but {2} on this node. Reads may miss writes until all nodes have "
        + "started with this release, or have the same value";

    [LogEvent(2215, "peer")]
    public const string PeerOutdated =
        "{0} runs an earlier release than this ring requires, and cannot take part. Upgrade that node";

    [LogEvent(2216, "peer")]
    public const string PeerLacksTags =
        "the storage class of {0} cannot keep the tags that this ring's conditional writes or zones need, so that "
        + "node cannot take part. Give it another storage class, or remove it from the ring";

    [LogEvent(2217, "peer", "reason")]
    public const string LevelUnsupported = "this node cannot take part in the ring of {0}: {1}";

    [LogEvent(2218, "configured", "applied")]
    public const string ZoneConfiguredOtherwise =
        "kv.node.zone is {0}, but the ring places this node in {1}. Correct the setting, or check 'pbm kv zones' and "
        + "run 'pbm kv zones --apply'";

    [LogEvent(2219, "reason")]
    public const string JoinAwaitsZone = "this ring has zones: {0}";

    [LogEvent(2220, "load")]
    public const string ZonesUneven =
        "{0}. Check 'pbm kv zones' for a mistyped zone, or add nodes where a zone is small or missing";

    [LogEvent(2221, "members")]
    public const string CopiesOnAll =
        "each of the {0} members holds every key, so more nodes add no capacity. To spread the keys, run "
        + "'pbm kv copies 3' and set kv.replication.default-from = 3";

    [LogEvent(2222, "reason")]
    public const string AwaitsFounding = "not serving yet: {0}";

    [LogEvent(2223, "contacts", "seconds")]
    public const string SeeksRing =
        "asking {0} for its ring, for up to {1} s. Founders that still wait for each other do not answer";

    [LogEvent(2226, "peer")]
    public const string PeerLacksIntents =
        "the storage class of {0} cannot keep the intents that this ring's transactions need, so that node cannot "
        + "take part. Give it another storage class, or remove it from the ring";
}
