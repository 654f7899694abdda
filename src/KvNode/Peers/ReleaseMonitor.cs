using System.Runtime.ExceptionServices;
using Akka.Event;
using Akka.Remote;
using KvNode.Lifecycle;
using KvNode.Peers.Health;
using KvNode.Remoting;

namespace KvNode.Peers;

/// <summary>
/// Checks whether disconnected peers run release 1.0.0 (<see cref="LegacyProtocolProbe"/>). While one does, this node
/// is not ready, because the two releases would form separate rings that both take writes.
/// </summary>
/// <param name="interval">The time between two checks, and the timeout of each.</param>
/// <param name="greeted">The checks begin when the peers have been greeted.</param>
/// <param name="firstPoll">Completes when the node's status has the result of the first check.</param>
internal sealed class ReleaseMonitor(
    NodeContext node, PeerTable peers, TimeSpan interval, Task greeted, TaskCompletionSource firstPoll)
    : UntypedActor, IWithTimers
{
    public const string Name = "releases";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Func<string, Task<bool>> _isLegacy =
        RemotingStartup.ProbeForLegacyProtocol(node.System, interval, node.Time);

    private readonly HashSet<Peer> _legacy = [];

    /// <summary>Peers that closed or refused a connection since the last check; silence does not count.</summary>
    private readonly HashSet<Peer> _suspects = [];

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(AssociationEvent));
        greeted.PipeTo(Self, success: () => new Poll());
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case DisassociatedEvent or AssociationErrorEvent:
                var address = ((AssociationEvent)message).RemoteAddress;
                if (peers.FindOther($"{address.Host}:{address.Port}") is { } peer)
                    _suspects.Add(peer);
                break;
            case AssociationEvent:
                break;
            case Poll:
                SeeAsync([.. _suspects.Where(suspect => suspect.State != HealthState.Closed).Union(_legacy)])
                    .PipeTo(Self);
                _suspects.Clear();
                break;
            case Seen seen:
                Take(seen);
                break;
            case Status.Failure failure:
                ExceptionDispatchInfo.Throw(failure.Cause);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private async Task<Seen> SeeAsync(Peer[] suspects) =>
        new(await Task.WhenAll(suspects.Select(async peer => (peer, await _isLegacy(peer.Member.Address)))));

    private void Take(Seen seen)
    {
        foreach (var (peer, isLegacy) in seen.Peers)
        {
            if (!isLegacy)
                _legacy.Remove(peer);
            else if (_legacy.Add(peer))
                _log.Error(PeerEvents.PeerOfFormerRelease, peer.Member.Address);
        }

        node.Status.Set("release", _legacy.FirstOrDefault() is { } legacy
            ? new Refusal($"{legacy.Member.Address} runs an older, incompatible release")
            : null);
        firstPoll.TrySetResult();
        Timers.StartSingleTimer(Name, new Poll(), interval);
    }

    private sealed record Poll;

    private sealed record Seen((Peer Peer, bool IsLegacy)[] Peers);
}
