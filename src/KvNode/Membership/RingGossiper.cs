using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Storage;

namespace KvNode.Membership;

/// <summary>
/// Maintains this node's ring state by gossip: compares it with one peer at a steady pace, announces changes at once,
/// and merges what it hears. A new state is saved before the node uses or shares it. The ring never depends on which
/// nodes are reachable. <see cref="GossipRules"/> decides what is merged and saved.
/// </summary>
internal sealed class RingGossiper(
    NodeContext node, RingSettings settings, RingStartup start, PeerTable peers, RingAgreement agreement,
    Founding founding, RingGrace grace, RequestDefaults requests, Backoff backoff) : UntypedActor, IWithTimers
{
    public const string Name = "ring";

    private readonly ILoggingAdapter _log = Context.GetLogger();

    private readonly GossipRules _rules = start.Rules;
    private readonly OwnMembership _membership = new(node, start, settings.Zone, Context.GetLogger());
    private readonly GossipSender _gossipSender = new(node, peers, start, grace, requests.AskAgainAfter, Context.Self);
    private readonly RingWarnings _warnings =
        new(node, settings.RemindInterval, requests.Copies, Context.GetLogger());

    private readonly RingSaver _saver = new(node, start, founding, settings.Zone, backoff, Context.GetLogger());
    private readonly RingAdvice _advice = new(Context.GetLogger());
    private readonly RestoreListener _restore = new(start.Restore);

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(MetOtherRing));
        UpdateStatus();
        _gossipSender.TellAll(_gossipSender.Digest(_rules.Saved));
        founding.Search(Self);
        Timers.StartPeriodicTimer(nameof(Tick), new Tick(), settings.GossipInterval);
    }

    protected override void PostRestart(Exception reason)
    {
        base.PostRestart(reason);
        if (_membership.IsRestarting)
            return;
        _rules.OnBackoffOver();
        // The failure may have come between the save of a ring and its use.
        Publish(_rules.Saved);
        if (start.Data is { } data)
            Open(data);
    }

    protected override void OnReceive(object message)
    {
        if (_membership.IsRestarting)
            return;
        switch (message)
        {
            case RingMessage heard:
                OnGossip(heard);
                break;
            case RingChange change:
                Change(change);
                // The change may have removed the last peer whose consent was missing. No gossip would then arrive to
                // trigger the changes that have waited for that consent.
                Save();
                break;
            case RaiseLevel raise:
                Sender.Tell(Raise(raise.Level) is { } reason ? new LevelRefused(reason) : new LevelReached(), Self);
                break;
            case MetIntent:
                // A refusal can be ignored: the request that brought the intent is repeated, and leads here again.
                _ = Raise(RingLevel.Transactions);
                break;
            case PeersGreeted:
                _rules.HasGreeted = true;
                Save();
                break;
            case OwnData data:
                Open(data);
                break;
            case MetOtherRing met:
                _gossipSender.TellAtOnce(met.Address, _rules.Saved);
                break;
            case Founding.Searched searched:
                Hear(searched.Result);
                break;
            case Tick:
                OnTick();
                break;
            case SaveAgain:
                _rules.OnBackoffOver();
                Save();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Open(OwnData data)
    {
        _rules.Data = data;
        _gossipSender.DefaultFrom = requests.Copies;
        start.Consent.Zone = settings.Zone;
        founding.Open(data);
        _restore.Open(data, _rules.Known);
        founding.Follow(_rules.Saved);
        Save();
        _gossipSender.TellAll(_gossipSender.Digest(_rules.Saved));
    }

    private void OnTick()
    {
        if (_rules.Offer is { } offer)
        {
            Hear(offer with { IsAnswer = true });
            return;
        }

        _gossipSender.TellNext(1, _gossipSender.Digest(_rules.Saved));
        UpdateStatus();
        founding.Search(Self);
        _warnings.ReportFounding(founding.WhyWaiting);
    }

    private void OnGossip(RingMessage message)
    {
        grace.Hear(message);
        var isAdmitted = peers.Gate.TryAdmit(message.Node, message.Protocol);
        _warnings.ReportRefused(message.Node, isAdmitted ? null : ReleaseGate.Refusal);
        switch (message)
        {
            case RingNews news when isAdmitted:
                Hear(news);
                break;
            case RingDigest same when isAdmitted && same.Ring == _rules.Saved.Version:
                Hear(same);
                break;
            case RingDigest other when isAdmitted:
                Answer(other);
                break;
            // A stranger that takes this node for a member may show that it has lost its folder, whatever its release.
            case RingDigest stranger when _rules.Saved.Find(stranger.Node) is null:
                _gossipSender.AskForRing(stranger.Node, _rules.Saved);
                break;
            case RingNews news when _rules.Offer is null && _warnings.ReadOrReport(news) is { } its:
                _membership.RefuseIfMemberOf(_rules.Known, its, news.Node);
                break;
        }
    }

    private void Answer(RingDigest other)
    {
        if (founding.TryDefer(other, _rules.Saved))
            return;
        start.Consent.Record(other, other.Ring);
        _gossipSender.Answer(_rules.Saved, Sender);
    }

    private void Hear(SearchResult found)
    {
        founding.Ask(found, _rules.Saved, Self);
        Save();
    }

    private void Hear(RingDigest same)
    {
        RecordSameRing(same, same.Ring);
        Save();
        UpdateStatus();
        _gossipSender.AnswerStartingNode(same, _rules.Saved, Sender);
    }

    private void Hear(RingNews news)
    {
        if (_warnings.ReadOrReport(news) is not { } other)
            return;
        if (founding.Yields(_rules.Known, other))
        {
            // Wait until the data is open, since it may show that this node's ring is not new either. The peer will be
            // asked again.
            if (_rules.Data is { } data)
                _rules.Consider(news, () => _membership.TryYield(other, news.Node, data));
            return;
        }

        switch (_rules.Hear(news, other))
        {
            case NewsVerdict.Merged or NewsVerdict.SenderDead:
                RecordSameRing(news, other.Version);
                Save();
                if (!other.Includes(_rules.Saved))
                    _gossipSender.Answer(news, _rules.Saved, Sender);
                break;
            case NewsVerdict.Foreign:
                HearForeign(news, other);
                break;
        }
    }

    private void RecordSameRing(RingMessage message, ulong version)
    {
        agreement.RecordSameRing(message.Node);
        start.Consent.Record(message, version);
        _restore.Hear(message, _rules.Known);
        _warnings.CheckCopiesOf(message, _rules.Known);
    }

    private void HearForeign(RingNews news, RingState other)
    {
        _rules.Consider(news, () => _membership.TryEnter(_rules.Known, other, news.Node, _rules.Data));
        if (_rules.Offer is not null)
            return;
        founding.HearForeign(news, other);
        var shouldLog = agreement.RecordOtherRing(news.Node, other);
        UpdateStatus();
        if (shouldLog)
            _warnings.ReportForeign(news.Node, _rules.Known, other);
        // Answer, or a node whose ring lacks this one would never hear of the difference.
        _gossipSender.Answer(news, _rules.Saved, Sender);
    }

    private void Change(RingChange change)
    {
        try
        {
            var changed = _rules.Propose(change, node.Time.GetUtcNow().ToUnixTimeMilliseconds());
            start.Store.Save(changed.ToString());
            Publish(changed);
            Sender.Tell(new RingChanged(changed.Version), Self);
        }
        catch (Exception e) when (e is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            Sender.Tell(new Status.Failure(e), Self);
        }
    }

    /// <inheritdoc cref="GossipRules.WhyBelow"/>
    private string? Raise(RingLevel level)
    {
        _rules.Raise(level);
        Save();
        return _rules.WhyBelow(level);
    }

    /// <summary>Saves what is known, together with the changes that all nodes have consented to.</summary>
    private void Save()
    {
        _saver.AddDueChanges(_gossipSender.DefaultFrom);
        if (_rules.Stage == SaveStage.Due)
        {
            if (_saver.TrySave(out var pause))
                Publish(_rules.Known);
            else
                Timers.StartSingleTimer(nameof(SaveAgain), new SaveAgain(), pause);
        }

        if (_rules is { HasGreeted: true, Data.HasTransactions: true, Saved.UsesTransactions: false })
            _membership.AwaitTransactions(_rules.WhyBelow(RingLevel.Transactions));
    }

    private void Publish(RingState ring)
    {
        foreach (var difference in RingDifference.Between(_rules.Saved, ring))
            _log.Info(MembershipEvents.RingChanged, difference);
        _gossipSender.TellCancelled(_rules.Saved, ring);
        _rules.OnSaved(ring);
        // A node whose ordinal has changed keeps the old placement until it restarts. With the new placement, it would
        // look up its data losses under the old ordinal, and answer as if it had none.
        if (ring.Find(start.Self.Address) is not { } own || own.Ordinal == start.Self.Ordinal)
            peers.Follow(HashRing.Of(ring, peers.Ring));
        UpdateStatus();
        _gossipSender.TellNext(settings.FanOut, _gossipSender.News(ring));
        Context.System.EventStream.Publish(new RingChanged(ring.Version));
    }

    /// <summary>Updates whether the node may serve.</summary>
    private void UpdateStatus()
    {
        _membership.Follow(_rules.Saved);
        founding.Follow(_rules.Saved);
        _warnings.ReportApart(agreement.WhyApart(_rules.Saved));
        _warnings.CheckOwnCopies(_rules.Saved);
        _warnings.CheckOwnZone(_rules.Saved, start.Self.Address, settings.Zone);
        _advice.Review(peers.Ring);
    }

    private sealed record Tick;

    private sealed record SaveAgain;
}
