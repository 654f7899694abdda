using Akka.Actor;
using Akka.Event;
using Akka.Remote;
using KvNode.Logging;
using KvNode.Peers.Health;
using KvNode.Remoting;

namespace KvNode.Peers;

/// <summary>
/// Looks whether peers with which no connection stands run a former release (<see cref="FormerRelease"/>). While there
/// is one, this node is not ready: the two would be two rings that both take writes.
/// </summary>
internal sealed class ReleaseWatch : UntypedActor, IWithTimers
{
    public const string Name = "releases";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly ReleaseWatchPlan _plan;
    private readonly HashSet<Peer> _former = [];

    /// <summary>Those that have closed or refused a connection since the last look: a silent peer has not.</summary>
    private readonly HashSet<Peer> _suspects = [];

    public ReleaseWatch(ReleaseWatchPlan plan) => _plan = plan;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Context.System.EventStream.Subscribe(Self, typeof(AssociationEvent));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case DisassociatedEvent or AssociationErrorEvent:
                var address = ((AssociationEvent)message).RemoteAddress;
                if (_plan.Peers.FindOther($"{address.Host}:{address.Port}") is { } peer)
                    _suspects.Add(peer);
                break;
            case AssociationEvent:
                break;
            case Look:
                SeeAsync([.. _suspects.Where(suspect => suspect.State != HealthState.Closed).Union(_former)])
                    .PipeTo(Self);
                _suspects.Clear();
                break;
            case Seen seen:
                Take(seen);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private async Task<Seen> SeeAsync(Peer[] peers) =>
        new(await Task.WhenAll(peers.Select(async peer => (peer, await _plan.IsFormer(peer.Member.Address)))));

    private void Take(Seen seen)
    {
        foreach (var (peer, isFormer) in seen.Peers)
        {
            if (!isFormer)
                _former.Remove(peer);
            else if (_former.Add(peer))
                _log.Error(LogTexts.PeerOfFormerRelease, peer.Member.Address);
        }

        _plan.Found([.. _former.Select(peer => peer.Member.Address)]);
        Timers.StartSingleTimer(Name, Look.Instance, _plan.Interval);
    }

    /// <summary>Begins to look. To be sent once, when the peers have been greeted.</summary>
    internal sealed class Look : INoSerializationVerificationNeeded
    {
        public static readonly Look Instance = new();
    }

    private sealed record Seen((Peer Peer, bool IsFormer)[] Peers) : INoSerializationVerificationNeeded;
}
