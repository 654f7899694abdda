using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;

namespace KvNode.Membership;

/// <summary>Gives a starting node the ring of the members that <c>kv.ring.join</c> leads to.</summary>
internal static class RingJoin
{
    /// <param name="stored">The ring in the data folder, if it has one.</param>
    /// <returns>
    /// The members' ring and the message that brought it; null if the node has no other ring to join.
    /// </returns>
    /// <exception cref="IOException">Nobody answers, or their release is too old or too new.</exception>
    public static async Task<(RingState Ring, RingNews News)?> FindAsync(
        NodeContext node, RingSettings settings, RingState? stored, RingGrace grace)
    {
        if (await FetchAsync(node, settings, stored) is not { } news)
            return null;
        grace.Hear(news);
        var ring = RingIn(news);
        return stored is not null && (stored.WhyForeign(ring) is null || IsEmptied(ring, stored)) ? null : (ring, news);
    }

    /// <summary>Asks for a ring without entering it, and waits only as long as a connection may take.</summary>
    /// <returns>The first answer, and its sender; null if there is none.</returns>
    /// <exception cref="IOException">The sender's release is too old or too new.</exception>
    public static async Task<(RingState Ring, string Node)?> PeekAsync(
        NodeContext node, RingSettings settings, string[] contacts)
    {
        var outcome = await InquireAsync(node, settings, contacts, hasJoined: _ => false, node.Remoting.LongestDial);
        return outcome.News is { } news ? (RingIn(news), news.Node) : null;
    }

    /// <summary>Adds the node to a ring if necessary, and gives it a new incarnation.</summary>
    /// <param name="source">The node that has sent the ring.</param>
    /// <param name="hasData">
    /// Whether the node brings data from another ring. It is then recorded as having lost its data.
    /// </param>
    /// <exception cref="IOException">The ring has no room for it.</exception>
    public static RingState Enter(RingState ring, string source, string address, TimeProvider time, bool hasData)
    {
        try
        {
            if (ring.Find(address) is null or { Status: RingStatus.Joining } or { IsDead: true })
                ring = new TakeIn(address).ApplyTo(ring);
        }
        catch (InvalidOperationException e)
        {
            throw new IOException($"this node cannot join: {e.Message}", e);
        }

        var self = ring.Find(address)!;
        self = self.RenewAt(time.GetUtcNow().ToUnixTimeMilliseconds());
        return SwitchRules.Enter(ring.With(hasData ? self.Renew(self.Incarnation + 1) : self), address, source);
    }

    public static void Report(NodeContext node, RingState joined)
    {
        var change = $"this node is joining {string.Join(", ", joined.Members)}";
        node.System.Log.Info(MembershipEvents.RingChanged, change);
    }

    /// <summary>
    /// Whether the answer is from a member of the stored ring that has lost its folder, and has founded a ring of one.
    /// That member rejoins when this node's gossip reaches it.
    /// </summary>
    private static bool IsEmptied(RingState answered, RingState stored) =>
        answered.Nodes is [var only] && stored.Nodes.Length > 1
        && RingLineage.KnownMember(stored, only.Address) is not null;

    /// <returns>Null when the node is to start without their ring.</returns>
    private static async Task<RingNews?> FetchAsync(NodeContext node, RingSettings settings, RingState? stored)
    {
        string[] contacts = [.. settings.Join.Where(contact => contact != node.Remoting.Address)];
        Func<string, bool> hasJoined =
            member => stored is { HasChanged: true } && stored.Nodes.Any(known => known.Address == member);
        if (contacts.Length == 0 || contacts.Any(hasJoined))
            return null;
        // A node with peers may have joined long ago, and has to start while they are down.
        var hasPeers = stored is { Nodes.Length: > 1 };
        var limit = node.Remoting.LongestDial + (hasPeers ? TimeSpan.Zero : settings.JoinTimeout);
        if (!hasPeers)
            node.System.Log.Info(MembershipEvents.SeeksRing, string.Join(", ", contacts), (long)limit.TotalSeconds);
        var (news, findings) = await InquireAsync(node, settings, contacts, hasJoined, limit);
        if (news is null)
        {
            return hasPeers ? null : throw new IOException(
                $"kv.ring.join: no answer from {string.Join(", ", contacts)}. Check that this is a member's remote port"
                + string.Concat(findings.Select(finding => $"\n  {finding}")));
        }

        return news;
    }

    private static Task<RingInquiry.Outcome> InquireAsync(
        NodeContext node, RingSettings settings, string[] contacts, Func<string, bool> hasJoined, TimeSpan limit)
    {
        var outcome = new TaskCompletionSource<RingInquiry.Outcome>(TaskCreationOptions.RunContinuationsAsynchronously);
        node.System.ActorOf(
            Props.Create(() => new RingInquiry(node, contacts, hasJoined, settings.GossipInterval, limit, outcome)));
        return outcome.Task;
    }

    private static RingState RingIn(RingNews news)
    {
        try
        {
            return RingText.Read(news.State);
        }
        catch (FormatException e)
        {
            throw new IOException($"kv.ring.join: the new ring runs a later release: {e.Message}", e);
        }
    }
}
