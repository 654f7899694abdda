using Akka.Actor;
using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Membership;

/// <summary>
/// Keeps what its node knows of the ring. Compares it with another node's at a steady pace, tells of a change at once,
/// merges what it hears, saves that, and only then lets the node work with it and others know. Nothing here depends on
/// who can be reached.
/// </summary>
internal sealed class RingKeeper(
    NodeContext node, RingSettings settings, RingStartup start, PeerTable peers, RingAgreement agreement,
    TimeSpan askAgainAfter, Backoff backoff) : UntypedActor
{
    public const string Name = "ring";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly string _address = start.Self.Address;

    /// <summary>When a node was told because of a request.</summary>
    private readonly Dictionary<Peer, long> _told = [];

    /// <summary>As saved: what this node works with, and what others hear of it.</summary>
    private RingState _ring = start.State;

    /// <summary>With what could not be saved yet.</summary>
    private RingState _known = start.State;

    /// <summary>Of this node: that of its data folder, whatever others have heard of former ones.</summary>
    private long _incarnation = start.State.Find(start.Self.Address)!.Incarnation;

    /// <summary>Why this node must not serve, as it was last said, and when.</summary>
    private string? _whyApart;

    private long _toldAt;
    private bool _waitsForDisk;
    private int _turn;
    private ICancelable? _tick;
    private ICancelable? _again;

    /// <param name="reason">Why the ring keeps the node from serving; null when it does not.</param>
    public static void SetApart(NodeStatus status, string? reason) =>
        status.Set("ring", reason is null ? null : new Obstacle(reason));

    protected override void PreStart()
    {
        Judge();
        TellNext(peers.Others.Length, Digest);
        var interval = settings.GossipInterval;
        _tick = Context.System.Scheduler.ScheduleTellRepeatedlyCancelable(
            interval, interval, Self, Tick.Instance, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case RingDigest digest when digest.Ring != _ring.Version:
                Sender.Tell(News, Self);
                break;
            case RingDigest same:
                agreement.Agreed(same.Node);
                Judge();
                break;
            case RingNews news:
                Hear(news);
                break;
            case RingChange change:
                Change(change);
                break;
            case MetOtherRing met:
                TellAtOnce($"{met.Address.Host}:{met.Address.Port}");
                break;
            case Tick:
                TellNext(1, Digest);
                Judge();
                break;
            case SaveAgain:
                _waitsForDisk = false;
                Save();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        _tick?.Cancel();
        _again?.Cancel();
    }

    private RingDigest Digest => new(_address, _ring.Version);

    private RingNews News => new(_address, _ring.ToString());

    private IActorRef KeeperOf(RingMember member) => node.Remoting.Resolve(member.Address, Name);

    private void Hear(RingNews news)
    {
        RingState other;
        try
        {
            other = RingText.Read(news.State);
        }
        catch (FormatException e)
        {
            _log.Warning(MembershipEvents.RingUnreadable, news.Node, e.Message);
            return;
        }

        if (_known.WhyForeign(other) is { } reason)
        {
            var isNews = agreement.Met(news.Node, hasSelf: other.Find(_address) is not null);
            Judge();
            // A node that is wrong itself must not send anybody to the right ones.
            if (isNews && _whyApart is null)
                _log.Warning(MembershipEvents.RingIsOther, news.Node, reason);
            // One that does not count this node as a member would never hear of the difference.
            if (!news.IsAnswer)
                Sender.Tell(News with { IsAnswer = true }, Self);
            return;
        }

        agreement.Agreed(news.Node);
        _known = WithOwnIncarnation(_known.Merge(other));
        Save();
        if (!news.IsAnswer && !other.Includes(_ring))
            Sender.Tell(News with { IsAnswer = true }, Self);
    }

    /// <summary>
    /// Others may have heard of a data folder that this node has lost: then its present one has to come later.
    /// </summary>
    private RingState WithOwnIncarnation(RingState ring)
    {
        if (ring.Find(_address) is not { } self || self.Incarnation == _incarnation)
            return ring;
        if (self.Incarnation > _incarnation)
            _incarnation = self.Incarnation + 1;
        return ring.With(self.Renew(_incarnation));
    }

    private void Change(RingChange change)
    {
        try
        {
            var self = _known.Find(_address) ?? throw new InvalidOperationException($"{_address} has left the ring");
            var changed = change.ApplyTo(_known, self, node.Time.GetUtcNow().ToUnixTimeMilliseconds());
            start.Store.Save(changed.ToString());
            _incarnation = changed.Find(_address)?.Incarnation ?? _incarnation;
            _known = changed;
            Publish(changed);
            Sender.Tell(new RingChanged(changed.Version), Self);
        }
        catch (Exception e) when (e is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            Sender.Tell(new Status.Failure(e), Self);
        }
    }

    private void Save()
    {
        if (_waitsForDisk || _known.Version == _ring.Version)
            return;
        try
        {
            start.Store.Save(_known.ToString());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var pause = backoff.Next();
            _log.Error(MembershipEvents.RingNotSaved, pause.TotalMilliseconds, e.Message);
            _waitsForDisk = true;
            _again = Context.System.Scheduler.ScheduleTellOnceCancelable(pause, Self, SaveAgain.Instance, Self);
            return;
        }

        backoff.Reset();
        Publish(_known);
    }

    private void Publish(RingState ring)
    {
        foreach (var difference in RingDifference.Between(_ring, ring))
            _log.Info(MembershipEvents.RingChanged, difference);
        _ring = ring;
        Judge();
        peers.Follow(HashRing.Of(ring, peers.Ring));
        TellNext(settings.FanOut, News);
    }

    /// <summary>
    /// Requests wait for the two to agree. There may be thousands of them, but one message is enough: not another one
    /// before they would have asked again.
    /// </summary>
    private void TellAtOnce(string address)
    {
        if (peers.FindOther(address) is not { } peer
            || (_told.TryGetValue(peer, out var told) && node.Time.GetElapsedTime(told) < askAgainAfter))
            return;
        _told[peer] = node.Time.GetTimestamp();
        KeeperOf(peer.Member).Tell(News, Self);
    }

    /// <summary>All others have their turn, one after the other.</summary>
    private void TellNext(int count, RingMessage message)
    {
        var others = peers.Others;
        for (var i = 0; i < Math.Min(count, others.Length); i++)
            KeeperOf(others[(int)((uint)_turn++ % others.Length)].Member).Tell(message, Self);
    }

    /// <summary>Says once that the node must not serve, then rarely.</summary>
    private void Judge()
    {
        var reason = agreement.WhyApart(_ring);
        if (reason == _whyApart && (reason is null
            || node.Time.GetElapsedTime(_toldAt) < settings.RemindInterval))
            return;
        (_whyApart, _toldAt) = (reason, node.Time.GetTimestamp());
        SetApart(node.Status, reason);
        if (reason is null)
            _log.Info(MembershipEvents.RingShared);
        else
            _log.Error(MembershipEvents.RingApart, reason);
    }

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        public static readonly Tick Instance = new();
    }

    private sealed class SaveAgain : INoSerializationVerificationNeeded
    {
        public static readonly SaveAgain Instance = new();
    }
}
