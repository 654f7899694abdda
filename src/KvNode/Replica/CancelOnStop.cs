namespace KvNode.Replica;

/// <summary>
/// Cancels a token when the actor system begins to stop its actors. A callback at its termination would be too late
/// for an actor that blocks, because the termination waits for that actor.
/// </summary>
internal sealed class CancelOnStop(CancellationTokenSource source) : UntypedActor
{
    public const string Name = "stop-signal";

    protected override void OnReceive(object message) => Unhandled(message);

    protected override void PostStop() => source.Cancel();
}
