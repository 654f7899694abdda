using Akka.Actor;
using KvMessages;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Hints;

/// <summary>What a <see cref="HintHost"/> works with.</summary>
/// <param name="Folder">Where the logs are.</param>
/// <param name="KeeperOf">The <see cref="HintKeeper"/> of another node.</param>
internal sealed record HintHostPlan(
    NodeSettings Settings,
    IHintFolder Folder,
    PeerTable Peers,
    TimeProvider Time,
    Func<RingMember, IActorRef> KeeperOf)
{
    /// <summary>An entry with the time at which it was written, if the node knows that only by now.</summary>
    public Func<Entry, Entry> Timed { get; init; } = static entry => entry;
}
