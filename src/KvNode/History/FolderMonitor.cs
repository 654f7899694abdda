using Akka.Event;
using KvNode.Files;
using KvNode.Lifecycle;
using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>
/// Stops the node when one of its <see cref="HeldFiles"/> is lost, since no further write would survive a restart. It
/// blocks on the disk, so it has its own thread.
/// </summary>
/// <remarks>
/// Writes to an open file succeed even after it was deleted or mounted over, so no error would show the loss.
/// </remarks>
/// <param name="record">Leaves the journal's last position where the next start finds it. May throw I/O errors.</param>
internal sealed class FolderMonitor(
    NodeContext node, HeldFiles files, JournalProgress journal, Action<JournalPosition> record)
    : UntypedActor, IWithTimers
{
    public const string Name = "folder-watcher";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly ILoggingAdapter _log = Context.GetLogger();

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(
        NodeContext node, HeldFiles files, JournalProgress journal, Action<JournalPosition> record) =>
        Akka.Actor.Props.Create(() => new FolderMonitor(node, files, journal, record))
            .WithDispatcher(StorageDispatchers.Blocking);

    protected override void PreStart() => Self.Tell(new CheckDue(), Self);

    /// <summary>
    /// Checks once more, because a signal or an error caused by the lost file may stop the node before the next check.
    /// </summary>
    protected override void PostStop() => Check();

    protected override void OnReceive(object message)
    {
        if (message is not CheckDue)
        {
            Unhandled(message);
            return;
        }

        Check();
        Timers.StartSingleTimer(Name, message, Interval);
    }

    private void Check()
    {
        if (journal.IsSealed || files.FindLoss() is not { } loss)
            return;
        var end = journal.Seal();
        node.Status.Set(Name, new Refusal($"this node is stopping, because {loss}"));
        _log.Error(HistoryEvents.FilesLost, loss);
        node.Stop.Fail(new IOException(loss));
        try
        {
            record(end);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            _log.Warning(HistoryEvents.EndNotRecorded, e.Message);
        }
    }

    private sealed record CheckDue;
}
