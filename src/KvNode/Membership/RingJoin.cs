using Akka.Actor;
using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Restore;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Membership;

/// <summary>Gives a starting node the ring of the members that <c>kv.ring.join</c> leads to.</summary>
internal static class RingJoin
{
    /// <summary>Saves their ring with this node in it, unless the data folder has that ring already.</summary>
    /// <param name="checkData">Gets their ring if the folder has another one, and may throw to keep that.</param>
    /// <param name="openData">Gets their ring if the folder has none and the ring needs tags, and throws if the table
    /// keeps none.</param>
    /// <exception cref="IOException">The node cannot join; the message says why.</exception>
    public static async Task RunAsync(
        NodeContext node, RingSettings settings, IRingStore store, RingGrace grace, RingRestore restore,
        Func<RingState, Task> checkData, Func<RingState, Task> openData)
    {
        var (address, stored) = (node.Remoting.Address, RingStartup.Read(store));
        if (await FetchAsync(node, settings, stored) is not { } news)
            return;
        grace.Hear(news);
        var ring = RingIn(news);
        if (stored is not null && (stored.WhyForeign(ring) is null || IsEmptied(ring, stored)))
            return;
        if (stored is not null)
        {
            CheckFolder(stored, ring, address);
            await checkData(ring);
        }

        var entered = Enter(ring, address, node.Time, hasData: stored is not null);
        if (stored is null && entered.Allows(RingLevel.Conditions))
            await openData(entered);
        restore.Hear(news, entered);
        store.Save(entered.ToString());
        var change = $"this node is joining {string.Join(", ", ring.Members)}";
        node.System.Log.Info(MembershipEvents.RingChanged, change);
    }

    /// <summary>Adds the node to a ring if necessary, and gives it a new incarnation.</summary>
    /// <param name="hasData">Then it counts as having lost its data: it has that of another ring instead.</param>
    /// <exception cref="IOException">The ring has no room for it.</exception>
    public static RingState Enter(RingState ring, string address, TimeProvider time, bool hasData)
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
        self = self.Renew(Math.Max(time.GetUtcNow().ToUnixTimeMilliseconds(), self.Incarnation + 1));
        return ring.With(hasData ? self.Renew(self.Incarnation + 1) : self);
    }

    /// <summary>Whether a member of the stored ring answers as a ring of one. It rejoins when it is called.</summary>
    private static bool IsEmptied(RingState answered, RingState stored) =>
        answered.Nodes is [var provisional] && stored.Nodes.Length > 1
        && RingLineage.KnownMember(stored, provisional.Address) is not null;

    /// <summary>A command line that always has <c>--join</c> must not mix in a folder mounted by mistake.</summary>
    private static void CheckFolder(RingState stored, RingState ring, string address)
    {
        if (stored.Nodes.Length > 1 && ring.Find(address) is null)
        {
            throw new IOException(
                "kv.ring.join: this node's data folder belongs to another ring. To join with its data, "
                + $"first run 'pbm kv join {address}' on a member of the new ring");
        }

        var isNamesake = stored.Nodes.Length > 1 && stored.Id == ring.Id;
        if (RingLineage.IsSuperseded(stored, ring, address)
            || (isNamesake && RingLineage.KnownMember(ring, address) is not null))
        {
            throw new IOException(
                $"kv.ring.join: this node's data folder belongs to another ring, and {address} has been a member of "
                + "the new ring with another folder. Start the node with that folder, or with an empty one");
        }

        if (stored.Allows(RingLevel.Conditions) && !ring.Allows(RingLevel.Identified))
        {
            throw new IOException(
                "kv.ring.join: this node's data includes conditional writes, which an earlier release cannot read. "
                + "Upgrade all nodes of the new ring first");
        }
    }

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
        var outcome = new TaskCompletionSource<RingInquiry.Outcome>(TaskCreationOptions.RunContinuationsAsynchronously);
        node.System.ActorOf(
            Props.Create(() => new RingInquiry(node, contacts, hasJoined, settings.GossipInterval, limit, outcome)));
        var (news, findings) = await outcome.Task;
        if (news is null)
        {
            return hasPeers ? null : throw new IOException(
                $"kv.ring.join: no answer from {string.Join(", ", contacts)}. Check that this is a member's remote port"
                + string.Concat(findings.Select(finding => $"\n  {finding}")));
        }

        return news;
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
