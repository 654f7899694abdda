using KvNode.Storage;

namespace KvNode.Admin.Pbm;

/// <summary>
/// Takes one backup of the running node, on a thread of its own because copying blocks. The backup continues if the
/// client disconnects, and ends if the node stops.
/// </summary>
internal sealed class BackupWorker : UntypedActor
{
    private readonly Func<string, Answer> _take;

    public BackupWorker(Func<string, Answer> take)
    {
        _take = take;
    }

    /// <param name="take">Called with the folder that the actor receives; the result goes to the sender.</param>
    public static Props Props(Func<string, Answer> take) =>
        Akka.Actor.Props.Create<BackupWorker>(take).WithDispatcher(StorageDispatchers.Blocking);

    protected override void OnReceive(object message)
    {
        object outcome;
        try
        {
            outcome = _take((string)message);
        }
        catch (Exception failure)
        {
            outcome = new Status.Failure(failure);
        }

        Sender.Tell(outcome, Self);
        Context.Stop(Self);
    }
}
