using KvNode.Runtime;

namespace KvNode.Hosting;

/// <summary>Passes a request to the front of the sender's loop, so that it stays on that thread.</summary>
/// <param name="fronts">One for each loop.</param>
internal sealed class LoopFronts(NodeLoops loops, IReadOnlyList<IActorRef> fronts) : ReplyRef
{
    protected override IActorRef Owner => fronts[0];

    /// <summary>A watch's cancellation must not overtake the watch, so both take the same front.</summary>
    protected override void OnMessage(object message, IActorRef? sender) =>
        fronts[message is WatchRequest or CancelWatch ? 0 : loops.Choose()].Tell(message, sender);
}
