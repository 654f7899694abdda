using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>The part of the <see cref="RingKeeper"/> that acts on this node's own place in the ring.</summary>
internal sealed class OwnPlace(NodeContext node, RingStartup start, ILoggingAdapter log)
{
    private readonly RingMember _self = start.Self;

    /// <summary>The saved ring is for the node's next run, and must stay as it is.</summary>
    public bool IsRestarting => node.Stop.IsRestart;

    /// <summary>Keeps a node that is no member from serving clients.</summary>
    public void Follow(RingState ring)
    {
        var own = ring.Find(_self.Address);
        var reason = own switch
        {
            null => "this node has left the ring",
            { IsDead: true } => "this node was declared dead, and is being removed from the ring",
            { Status: RingStatus.Joining, IsWanted: true } => "this node is joining the ring, and copies its share",
            { Status: RingStatus.Joining } => "this node's join was cancelled",
            _ => own.Ordinal == _self.Ordinal ? null : "this node restarts with another number in the ring",
        };
        node.Status.Set("place", reason is null ? null : new Obstacle(reason));
        if (own is not null && own.Ordinal != _self.Ordinal && node.Status.HasStarted)
            Restart();
    }

    /// <summary>Gives up a ring of one without data for a ring that an operator has told to take this node.</summary>
    public bool TryAccept(RingState own, RingState other)
    {
        if (own.Nodes.Length > 1 || other.Find(_self.Address) is not { Status: RingStatus.Joining, IsWanted: true })
            return false;
        // Whether the node has data is not known yet. The offer will come again.
        if (!node.Status.HasStarted)
            return true;
        if (start.HasData())
            return false;
        try
        {
            start.Store.Save(RingJoin.Enter(other, _self.Address, node.Time, hasData: false).ToString());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            log.Error(MembershipEvents.JoinFailed, e.Message);
            return false;
        }

        Restart();
        return true;
    }

    /// <summary>The clock stamps the ordinal with which the node started, so a new one needs a new run.</summary>
    private void Restart()
    {
        log.Info(MembershipEvents.RestartsToJoin);
        node.Stop.Restart(node.Time);
    }
}
