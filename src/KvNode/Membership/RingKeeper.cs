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
/// Maintains this node's ring state by gossip: compares it with one peer at a steady pace, announces changes at once,
/// and merges what it hears. A new state is saved before the node uses or shares it. The ring never depends on which
/// nodes are reachable.
/// </summary>
internal sealed class RingKeeper(
    NodeContext node, RingSettings settings, RingStartup start, PeerTable peers, RingAgreement agreement,
    TimeSpan askAgainAfter, Backoff backoff) : UntypedActor
{
    public const string Name = "ring";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly string _address = start.Self.Address;
    private readonly OwnPlace _place = new(node, start, Context.GetLogger());

    /// <summary>When <see cref="TellAtOnce"/> last sent the ring to each peer.</summary>
    private readonly Dictionary<string, long> _told = [];

    /// <summary>The saved state, which this node uses and gossips.</summary>
    private RingState _ring = start.State;

    /// <summary>The saved state plus the changes that could not be saved yet.</summary>
    private RingState _known = start.State;

    /// <summary>The incarnation of this node's data folder; peers may still know of earlier folders.</summary>
    private long _incarnation = start.State.Find(start.Self.Address)!.Incarnation;

    /// <summary>Why this node must not serve, as last logged at <see cref="_toldAt"/>.</summary>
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
        if (_place.IsRestarting)
            return;
        switch (message)
        {
            case RingDigest digest when digest.Ring != _ring.Version:
                Sender.Tell(News, Self);
                break;
            case RingDigest same:
                agreement.RecordSameRing(same.Node);
                Judge();
                break;
            case RingNews news:
                Hear(news);
                break;
            case RingChange change:
                Change(change);
                break;
            case MetOtherRing met:
                if (met.Address.HasGlobalScope)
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
            if (!_place.TryAccept(_known, other))
                HearForeign(news, other, reason);
            return;
        }

        agreement.RecordSameRing(news.Node);
        if (!IsDead(news.Node, other))
            _known = WithOwnIncarnation(_known.Merge(other));
        Save();
        if (!news.IsAnswer && !other.Includes(_ring))
            Sender.Tell(News with { IsAnswer = true }, Self);
    }

    private void HearForeign(RingNews news, RingState other, string reason)
    {
        var isNews = agreement.RecordOtherRing(news.Node, hasSelf: other.Find(_address) is not null);
        Judge();
        if (isNews && _known.Find(news.Node) is { Status: RingStatus.Joining })
            _log.Info(MembershipEvents.JoinerHasRing, news.Node);
        // The warning says to reset the other node, which is bad advice if this node has the wrong ring.
        else if (isNews && _whyApart is null)
            _log.Warning(MembershipEvents.RingIsOther, news.Node, reason);
        // Answer, or a node whose ring lacks this one would never hear of the difference.
        if (!news.IsAnswer)
            Sender.Tell(News with { IsAnswer = true }, Self);
    }

    /// <summary>Moves go on without a node that was declared dead, so what it has decided no longer counts.</summary>
    private bool IsDead(string sender, RingState its) => _known.Nodes.Any(known =>
        known.IsDead && known.Address == sender && (its.Find(sender) ?? known).Ordinal == known.Ordinal);

    /// <summary>Keeps this node's incarnation above that of any lost data folder that the peers remember.</summary>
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
            var self = _known.Find(_address) is { IsDead: false } own
                ? own
                : throw new InvalidOperationException($"{_address} has left the ring");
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
        // Until its restart the node would look up its losses under the wrong ordinal, and answer as if it had none.
        if (ring.Find(_address) is not { } own || own.Ordinal == start.Self.Ordinal)
            peers.Follow(HashRing.Of(ring, peers.Ring));
        Judge();
        TellNext(settings.FanOut, News);
        Context.System.EventStream.Publish(new RingChanged(ring.Version));
    }

    /// <summary>
    /// Sends the ring to a peer whose requests carry another version. Thousands of requests may be waiting, but one
    /// message for each retry pause is enough.
    /// </summary>
    private void TellAtOnce(string address)
    {
        if (_told.TryGetValue(address, out var told) && node.Time.GetElapsedTime(told) < askAgainAfter)
            return;
        _told[address] = node.Time.GetTimestamp();
        node.Remoting.Resolve(address, Name).Tell(News, Self);
    }

    /// <summary>Sends the message to the next peers, round-robin.</summary>
    private void TellNext(int count, RingMessage message)
    {
        var others = peers.Others;
        for (var i = 0; i < Math.Min(count, others.Length); i++)
            KeeperOf(others[(int)((uint)_turn++ % others.Length)].Member).Tell(message, Self);
    }

    /// <summary>Updates whether the node may serve. Logs each change, and rare reminders while it may not.</summary>
    private void Judge()
    {
        _place.Follow(_ring);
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
