using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Flushes the state after enough commits or enough time, then has the journal trimmed, so that a start has little to
/// replay. It blocks on the disk, so it has its own thread.
/// </summary>
internal sealed class StateFlusher(
    NodeContext node, IEntryState state, StorageSettings settings, JournalMetrics metrics, IActorRef journal)
    : UntypedActor, IWithTimers
{
    public const string Name = "flusher";

    private const string Retry = "retry";

    private readonly Backoff _backoff = settings.NewBackoff();
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly List<IActorRef> _askers = [];

    /// <summary>Askers whose flush is done and who now wait for the trim.</summary>
    private readonly List<IActorRef> _served = [];

    private bool _isTrimming;
    private bool _isDue;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(
        "interval", new FlushDue(), settings.FlushInterval * (1 - settings.FlushHeadStart), settings.FlushInterval);

    /// <summary>The next instance flushes at once, for those who wait and for the commits so far.</summary>
    protected override void PreRestart(Exception reason, object message)
    {
        foreach (var asker in _served.Concat(_askers))
            Self.Tell(new FlushNow(), asker);
        Self.Tell(new FlushDue(), Self);
        base.PreRestart(reason, message);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case FlushNow:
                _askers.Add(Sender);
                _isDue = true;
                break;
            case FlushDue when Timers.IsTimerActive(Retry):
                // The last flush failed; wait for the retry timer.
                return;
            case FlushDue:
                _isDue = true;
                break;
            case LogTrimmed:
                RarePaths.Note(RarePath.FlushTrimmed);
                _isTrimming = false;
                _served.ForEach(asker => asker.Tell(new FlushDone(), Self));
                _served.Clear();
                break;
            default:
                Unhandled(message);
                return;
        }

        if (_isDue && !_isTrimming)
            Flush();
    }

    private void Flush()
    {
        var began = node.Time.GetTimestamp();
        try
        {
            var sequenceNr = state.Flush();
            RarePaths.Note(RarePath.FlushEnded);
            metrics.Flushes.Record(node.Time.GetElapsedTime(began).TotalSeconds);
            _log.Debug(ReplicaEvents.Flushed, sequenceNr);
            _backoff.Reset();
            _isDue = false;
            _isTrimming = true;
            _served.AddRange(_askers);
            _askers.Clear();
            journal.Tell(new TrimLog(sequenceNr), Self);
        }
        catch (TableStoppedException e)
        {
            _log.Error(e, ReplicaEvents.StateStopped, e.Message);
            node.Stop.Fail(e);
        }
        catch (EntryTableException e)
        {
            // Nothing is lost: the journal still has every entry.
            var pause = _backoff.Next();
            _log.Error(ReplicaEvents.FlushFailed, pause.TotalMilliseconds, e.Message);
            _isDue = false;
            journal.Tell(new FlushFailed(), Self);
            Timers.StartSingleTimer(Retry, new FlushDue(), pause);
        }
    }
}
