using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>
/// Saves the node's history when it has changed, and declares a data loss that a peer has revealed. It stops the node
/// if the data fails the <see cref="RestoreCheck"/>, or if the database was rolled back. It blocks on the disk, so it
/// has its own thread.
/// </summary>
/// <param name="interval">Between two saves.</param>
internal sealed class HistoryRecorder(NodeContext node, LiveHistory history, IActorRef gossiper, TimeSpan interval)
    : UntypedActor, IWithTimers
{
    public const string Name = "history";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private bool _isFailing;
    private bool _hasStopped;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(RingChanged));
        Timers.StartPeriodicTimer(Name, new Poll(), interval);
    }

    protected override void OnReceive(object message)
    {
        if (_hasStopped)
            return;
        if (message is Poll or RingChanged)
            RunTask(() => PollAsync(message is Poll { WantsReply: true } ? Sender : ActorRefs.Nobody));
        else
            Unhandled(message);
    }

    protected override void PostStop() => Save();

    private async Task PollAsync(IActorRef asker)
    {
        if (history.HasUndeclaredLoss)
            await TryDeclareLossAsync();
        if (!history.HasUndeclaredLoss)
            node.Status.Set(Name, null);
        try
        {
            history.CheckRestore();
        }
        catch (EntryTableException e)
        {
            Report(e);
        }
        catch (IOException e)
        {
            Stop(e);
            return;
        }

        if (Save() && !asker.IsNobody())
            asker.Tell(Akka.Done.Instance, Self);
    }

    private async Task TryDeclareLossAsync()
    {
        try
        {
            await StartGuard.DeclareLossAsync(gossiper);
            RarePaths.Note(RarePath.RollbackDeclared);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            Report(e);
        }
    }

    /// <returns>False if the node stops.</returns>
    private bool Save()
    {
        try
        {
            if (!history.TrySave())
            {
                Stop(new IOException("the database lost commits while the node was running. Restart the node"));
                return false;
            }

            _isFailing = false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Report(e);
        }

        return true;
    }

    private void Stop(IOException cause)
    {
        if (_hasStopped)
            return;
        _hasStopped = true;
        _log.Error(HistoryEvents.NodeStopping, cause.Message);
        node.Stop.Fail(cause);
    }

    private void Report(Exception failure)
    {
        if (!_isFailing)
            _log.Warning(HistoryEvents.NotSaved, failure.Message);
        _isFailing = true;
    }

    /// <param name="WantsReply">
    /// Whether the sender gets an answer after this poll, even if saving has failed. It gets none if the node stops.
    /// </param>
    internal sealed record Poll(bool WantsReply = false);
}
