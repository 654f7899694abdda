using Akka.Persistence;

namespace KvNode.Tests.Storage;

/// <summary>Persists each array that it gets as one atomic write, and tells its listener what happens.</summary>
internal sealed class EventWriter(IActorRef listener) : UntypedPersistentActor
{
    public override string PersistenceId => "writer";

    protected override void OnRecover(object message) => listener.Tell(message);

    protected override void OnCommand(object message)
    {
        if (message is object[] events)
            PersistAllAsync(events, written => listener.Tell(written));
        else
            listener.Tell(message);
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) =>
        listener.Tell(new Status.Failure(cause));

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) =>
        listener.Tell($"rejected {sequenceNr}");
}
