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
internal sealed class RingGossiper(
    NodeContext node, RingSettings settings, RingStartup start, PeerTable peers, RingAgreement agreement,
    RingGrace grace, RequestDefaults requests, Backoff backoff) : UntypedActor
{
    public const string Name = "ring";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly string _address = start.Self.Address;
    private readonly OwnPlace _place = new(node, start, Context.GetLogger());
    private readonly RingGate _gate = start.Gate;
    private readonly RingGossip _gossip = new(node, peers, start, grace, requests.AskAgainAfter, Context.Self);
    private readonly RingWarnings _warnings =
        new(node, settings.RemindInterval, requests.Copies, Context.GetLogger());

    /// <summary>The saved state, which this node uses and gossips.</summary>
    private RingState _ring = start.State;

    /// <summary>The saved state plus the changes that could not be saved yet.</summary>
    private RingState _known = start.State;

    /// <summary>The incarnation of this node's data folder; peers may still know of earlier folders.</summary>
    private long _incarnation = start.State.Find(start.Self.Address)!.Incarnation;

    /// <summary>The news of another ring that this node is about to enter.</summary>
    private RingNews? _offer;

    private OwnData? _data;
    private bool _waitsForDisk;
    private ICancelable? _tick;
    private ICancelable? _again;

    /// <summary>The run is drawn at random, and the start's time fills the other half.</summary>
    private ulong NewIdentity =>
        ((ulong)node.Remoting.Run << 32) | (uint)node.Status.StartedAt.ToUnixTimeMilliseconds();

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(MetOtherRing));
        Judge();
        _gossip.TellAll(_gossip.Digest(_ring));
        var interval = settings.GossipInterval;
        _tick = Context.System.Scheduler.ScheduleTellRepeatedlyCancelable(
            interval, interval, Self, Tick.Instance, Self);
    }

    protected override void OnReceive(object message)
    {
        if (_place.IsRestarting)
            return;
        if (message is RingMessage heard)
            grace.Hear(heard);
        switch (message)
        {
            case RingDigest digest when digest.Ring != _ring.Version:
                _gate.Record(digest, digest.Ring);
                _gossip.Answer(digest, _ring, Sender);
                break;
            case RingDigest same:
                Hear(same);
                break;
            case RingNews news:
                Hear(news);
                break;
            case RingChange change:
                Change(change);
                // The change may have removed the last peer whose consent was missing, and then no message follows.
                Save();
                break;
            case RaiseLevel raise:
                Sender.Tell(Raise(raise.Level) ?? (object)new LevelReached(), Self);
                break;
            case OwnData data:
                Open(data);
                break;
            case MetOtherRing met:
                if (met.Address.HasGlobalScope)
                    _gossip.TellAtOnce($"{met.Address.Host}:{met.Address.Port}", _ring);
                break;
            case Tick:
                OnTick();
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

    private void Open(OwnData data)
    {
        (_data, _gossip.DefaultFrom) = (data, requests.Copies);
        _gate.Open(data.KeepsTags);
        Save();
        _gossip.TellAll(_gossip.Digest(_ring));
    }

    private void OnTick()
    {
        if (_offer is not null)
        {
            Hear(_offer with { IsAnswer = true });
            return;
        }

        _gossip.TellNext(1, _gossip.Digest(_ring));
        Judge();
    }

    private void Hear(RingDigest same)
    {
        RecordSameRing(same, same.Ring);
        Save();
        Judge();
        _gossip.Greet(same, _ring, Sender);
    }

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
            HearForeign(news, other, reason);
        else if (other.Level > _gate.Supported)
            _place.RefuseLevel(news.Node, _data, isMember: true);
        else if (news.Level < (int)_known.Level)
            _warnings.ReportOutdated(news);
        else
            Merge(news, other);
    }

    private void Merge(RingNews news, RingState other)
    {
        if (!RingLineage.IsDead(_known, news.Node, other))
            _known = WithOwnIncarnation(_known.Merge(other));
        RecordSameRing(news, other.Version);
        Save();
        if (!news.IsAnswer && !other.Includes(_ring))
            Sender.Tell(_gossip.News(_ring) with { IsAnswer = true }, Self);
    }

    private void RecordSameRing(RingMessage message, ulong version)
    {
        agreement.RecordSameRing(message.Node);
        _gate.Record(message, version);
        start.Restore.Hear(message, _known);
        _warnings.CheckCopiesOf(message, _known);
    }

    private void HearForeign(RingNews news, RingState other, string reason)
    {
        if (_offer is null || _offer.Node == news.Node)
            _offer = _place.TryEnter(_known, other, news.Node, _data) ? news : null;
        if (_offer is not null)
            return;
        var isNews = agreement.RecordOtherRing(news.Node, other);
        Judge();
        if (isNews && _known.Find(news.Node) is { Status: RingStatus.Joining })
            _log.Info(MembershipEvents.JoinerHasRing, news.Node);
        // The warning says to reset the other node, which is bad advice if this node has the wrong ring.
        else if (isNews && _warnings.WhyApart is null)
            _log.Warning(MembershipEvents.RingIsOther, news.Node, reason);
        // Answer, or a node whose ring lacks this one would never hear of the difference.
        if (!news.IsAnswer)
            Sender.Tell(_gossip.News(_ring) with { IsAnswer = true }, Self);
    }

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

    /// <returns>Null when the ring that this node uses allows the level.</returns>
    private LevelRefused? Raise(RingLevel level)
    {
        if (_gate.WhyNot(_known, level) is { } refusal)
            return refusal;
        _known = _known.AtLeast(level);
        Save();
        return _ring.Allows(level)
            ? null
            : new LevelRefused(LevelRefusal.Unsettled, $"{_address} cannot save the ring. Check its disk and its log");
    }

    /// <summary>Saves what is known, together with the changes that all nodes have consented to.</summary>
    private void Save()
    {
        _known = _gate.Apply(_known, _gossip.DefaultFrom, NewIdentity);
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
        _gossip.TellNext(settings.FanOut, _gossip.News(ring));
        Context.System.EventStream.Publish(new RingChanged(ring.Version));
    }

    /// <summary>Updates whether the node may serve.</summary>
    private void Judge()
    {
        _place.Follow(_ring);
        _warnings.ReportApart(agreement.WhyApart(_ring));
        _warnings.CheckOwnCopies(_ring);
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
