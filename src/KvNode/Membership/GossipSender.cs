using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;

namespace KvNode.Membership;

/// <summary>The part of the <see cref="RingGossiper"/> that sends the ring, or its version, to the peers.</summary>
/// <param name="askAgainAfter">
/// How long a coordinator waits before it repeats a request that was refused for its ring version.
/// </param>
internal sealed class GossipSender(
    NodeContext node, PeerTable peers, RingStartup start, RingGrace grace, TimeSpan askAgainAfter, IActorRef gossiper)
{
    /// <summary>When <see cref="TellAtOnce"/> last sent the ring to each peer.</summary>
    private readonly Dictionary<string, long> _sentAt = [];

    private int _turn;

    /// <inheritdoc cref="RingMessage.DefaultFrom"/>
    public int DefaultFrom { get; set; }

    public RingDigest Digest(RingState ring) => WithSenderInfo(new RingDigest(start.Self.Address, ring.Version), ring);

    public RingNews News(RingState ring) => WithSenderInfo(new RingNews(start.Self.Address, ring.ToString()), ring);

    /// <summary>
    /// Sends the message to the next peers, round-robin, and to the joiners that wait for a zone. Those are not peers
    /// yet, and may not even know that they were added.
    /// </summary>
    public void TellNext(int count, RingMessage message)
    {
        var others = peers.Others;
        for (var i = 0; i < Math.Min(count, others.Length); i++)
            GossiperOf(others[(int)((uint)_turn++ % others.Length)].Member.Address).Tell(message, gossiper);
        foreach (var joiner in RingZones.Waiting(peers.Ring.State!).Where(one => one.Address != start.Self.Address))
            GossiperOf(joiner.Address).Tell(message, gossiper);
    }

    public void TellAll(RingMessage message) => TellNext(peers.Others.Length, message);

    /// <summary>
    /// Tells the nodes whose join this ring cancels. They are no peers any more, so no other gossip would reach them,
    /// and one with data of its own refuses requests for as long as it believes that it is invited.
    /// </summary>
    public void TellCancelled(RingState before, RingState ring)
    {
        foreach (var joiner in before.Present.Where(one => one.IsJoiner && one.Address != start.Self.Address))
        {
            if (ring.Find(joiner.Address) is null or { Status: RingStatus.Joining, IsWanted: false })
                GossiperOf(joiner.Address).Tell(News(ring), gossiper);
        }
    }

    /// <summary>
    /// Sends the ring to a peer whose requests carry another version. Thousands of requests may be waiting, but one
    /// message for each retry pause is enough.
    /// </summary>
    public void TellAtOnce(Address asker, RingState ring)
    {
        if (!asker.HasGlobalScope)
            return;
        var peer = $"{asker.Host}:{asker.Port}";
        if (_sentAt.TryGetValue(peer, out var sentAt) && node.Time.GetElapsedTime(sentAt) < askAgainAfter)
            return;
        _sentAt[peer] = node.Time.GetTimestamp();
        GossiperOf(peer).Tell(News(ring), gossiper);
    }

    /// <summary>Answers a node whose ring has another version.</summary>
    public void Answer(RingState ring, IActorRef sender) => sender.Tell(News(ring), gossiper);

    /// <summary>No ring has the version 0, so the peer answers with its own.</summary>
    public void AskForRing(string peer, RingState ring) =>
        GossiperOf(peer).Tell(Digest(ring) with { Ring = 0 }, gossiper);

    /// <summary>Sends this node's ring in return for a peer's, unless that was an answer itself.</summary>
    public void Answer(RingNews news, RingState ring, IActorRef sender)
    {
        if (!news.IsAnswer)
            sender.Tell(News(ring) with { IsAnswer = true }, gossiper);
    }

    /// <summary>
    /// Sends a digest back to a starting node that has the same ring. That node can then draw the ring's identity
    /// without waiting for the next round of gossip.
    /// </summary>
    public void AnswerStartingNode(RingDigest digest, RingState ring, IActorRef sender)
    {
        // DefaultFrom is 0 while this node is starting too. Two such nodes would answer each other for ever.
        if (digest.IsStarting && DefaultFrom > 0 && ring.Identity == 0)
            sender.Tell(Digest(ring), gossiper);
    }

    private T WithSenderInfo<T>(T message, RingState ring)
        where T : RingMessage =>
        message with
        {
            DefaultFrom = DefaultFrom,
            Zone = start.Consent.Zone,
            Grace = grace.Own,
            IsRestoring = start.Restore.IsMerging(ring),
            AwaitsApproval = start.Restore.AwaitsApproval,
        };

    private IActorRef GossiperOf(string peer) => node.Remoting.Resolve(peer, RingGossiper.Name);
}
