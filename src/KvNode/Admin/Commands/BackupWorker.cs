using Akka.Actor;
using KvNode.Storage;

namespace KvNode.Admin.Commands;

/// <summary>
/// Takes one backup of the running node. That blocks its thread, so it has one of its own. A client that goes away
/// meanwhile does not end it; a node that stops does.
/// </summary>
internal sealed class BackupWorker : UntypedActor
{
    private readonly Func<string, Answer> _take;

    public BackupWorker(Func<string, Answer> take)
    {
        _take = take;
    }

    /// <param name="take">Copies to a folder and says what. The folder is the message, the answer its.</param>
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
