namespace KvNode.Peers;

/// <summary>
/// Passes a replica's answer on, unless the key's replicas have changed since the <see cref="RingFence"/> admitted the
/// request. So whoever reads this node with the new ring sees every write that it acknowledged with the old one.
/// </summary>
internal sealed class FencedAsker(IActorRef asker, PeerTable peers, HashRing admitted) : ReplyRef
{
    /// <summary>Replaces the answer. A write may have been stored.</summary>
    public static readonly ReplicaFailed Overtaken =
        new("the ring has changed meanwhile") { Kind = FailureKind.RingChanged };

    /// <summary>Null once answered. An actor keeps its last sender, which must not keep a finished request.</summary>
    private IActorRef? _asker = asker;

    public override ActorPath Path { get; } = asker.Path;

    /// <summary>The fence, since the asker must not be kept.</summary>
    protected override IActorRef Owner => peers.Self.Replicas;

    protected override void OnMessage(object message, IActorRef? sender) =>
        Interlocked.Exchange(ref _asker, null)?.Tell(StillCounts(message, peers.Ring) ? message : Overtaken, sender);

    /// <summary>A page read during the cleanup may lack keys that its scan expects of a former owner.</summary>
    private bool StillCounts(object answer, HashRing ring) =>
        ring.HasPlacesOf(admitted) && !(answer is ScannedPage && ring.HasCaughtUpSince(admitted));
}
