using Akka.Actor;
using Akka.Event;
using KvMessages;
using KvMessages.Replica;
using KvNode.Lifecycle;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Commits the entries of all partitions, applies them to the state, and only then answers the replicas. If the
/// <see cref="JournalLog"/> fails, writes are refused until it is reopened. The state then holds everything in the log,
/// including writes that were reported as refused.
/// </summary>
/// <param name="recovered">Completes when writes are accepted; fails if the first recovery fails.</param>
internal sealed class Journal(
    NodeContext node, IEntryState state, OpenPromises promises, StorageSettings settings, JournalProgress progress,
    TaskCompletionSource recovered) : UntypedActor, IWithTimers
{
    public const string Name = "journal";

    private readonly JournalMetrics _metrics = new(node.Meter);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Backoff _backoff = settings.NewBackoff();
    private readonly WriteGroups _groups =
        new(settings.GroupSize, Math.Max(settings.MemtableSize, settings.AdmittedBytes));
    private readonly JournalAdmission _admission = new(state, settings.MemtableSize);
    private readonly ChangeRecorder _changes = new(node, settings);

    /// <summary>Refused replacements that may be in the log. Their keys must not be read before recovery.</summary>
    private readonly List<JournalRefusal> _unsure = [];

    private IActorRef _flusher = ActorRefs.Nobody;
    private IActorRef _events = ActorRefs.Nobody;

    /// <summary>Why writes are refused; null while they are accepted.</summary>
    private string? _fault = "the journal is being opened";

    /// <summary>True from a failure of the log until its next successful write.</summary>
    private bool _hasFailed;

    /// <summary>True while a flush may be under way whose event number is that of a replaced log.</summary>
    private bool _isTrimStale;

    private long _committingSince;
    private long _unflushed = (long)(settings.FlushAfterEvents * settings.FlushHeadStart);

    /// <summary>Ends the group delay. The actor system's own timers are too coarse for that.</summary>
    private ITimer? _groupDue;

    private bool _isGathering;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        var self = Self;
        var flusher = Props.Create(() => new StateFlusher(node, state, settings, _metrics, self));
        _flusher = Context.ActorOf(flusher.WithDispatcher(StorageDispatchers.Blocking), StateFlusher.Name);
        _groupDue = node.Time.CreateTimer(
            _ => self.Tell(GroupDue.Instance), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        OpenLog();
    }

    /// <summary>Refuses pending writes, so that their senders do not wait in vain.</summary>
    protected override void PostStop()
    {
        _groupDue?.Dispose();
        Refuse("the journal has stopped");
    }

    /// <summary>Treats a child's exception as <see cref="LogFailed"/>, and stops the child.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(cause =>
    {
        Self.Tell(new LogFailed(cause), Sender);
        return Directive.Stop;
    });

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case JournalWrite write:
                Take(write);
                break;
            case ReadChanges read:
                Sender.Tell(_changes.Read(read), Self);
                break;
            case FlushNow:
                _events.Tell(message, Self);
                _flusher.Forward(message);
                break;
            case TrimLog trim when _fault is null && !_isTrimStale:
                Trim(trim.SequenceNr);
                break;
            case TrimLog:
                _isTrimStale = false;
                Sender.Tell(LogTrimmed.Instance, Self);
                break;
            case GroupDue:
                CommitNow();
                break;
            case OpenAgain:
                OpenLog();
                break;
            case JournalMessage news when Sender.Equals(_events):
                OnNews(news);
                break;
            case JournalMessage:
                // A late message from an abandoned log.
                break;
            default:
                Unhandled(message);
                break;
        }

        node.Status.IsJournalBehind = _groups.Backlog >= settings.MemtableSize;
    }

    private void OnNews(JournalMessage news)
    {
        switch (news)
        {
            case GroupCommitted committed:
                OnCommitted(committed.SequenceNr);
                break;
            case LogRecovered log:
                OnRecovered(log.Entries);
                break;
            case LogWritten when _hasFailed:
                _hasFailed = false;
                _log.Info(ReplicaEvents.JournalBack);
                break;
            case LogReplaced:
                // Only the state's memory may have the events that the log has lost.
                _isTrimStale = true;
                _flusher.Tell(FlushDue.Instance, Self);
                OpenLog();
                break;
            case LogFailed failed:
                OnFailed(failed.Cause);
                break;
        }
    }

    private void OpenLog()
    {
        _changes.Suspend();
        var mayLoseItsEnd = !settings.Fsync;
        _events = Context.ActorOf(Props.Create(() => new JournalLog(state, promises, mayLoseItsEnd, progress)));
    }

    private void Take(JournalWrite write)
    {
        if ((_fault ?? _groups.Refusal ?? _admission.Refusal(write.Entry)) is { } reason)
        {
            write.Replica.Tell(new JournalRefusal(write, reason), Self);
            return;
        }

        _groups.Add(write);
        Commit();
    }

    /// <summary>
    /// Only the journal has the open promises, so the trim stops before them. They are journaled again, and the next
    /// trim takes their old events.
    /// </summary>
    private void Trim(long upTo)
    {
        var kept = promises.All.Where(promise => promise.SequenceNr <= upTo).ToList();
        _events.Forward(new TrimLog(kept.Count == 0 ? upTo : kept.Min(promise => promise.SequenceNr) - 1));
        foreach (var entry in kept.Select(promise => Entry.Promise(promise.Key, promise.Ballot)))
            Take(new JournalWrite(entry, ActorRefs.Nobody, ActorRefs.Nobody, IsShown: false, IsReplacement: false));
    }

    private void Commit()
    {
        if (!_groups.MayGrow || settings.GroupDelay == TimeSpan.Zero)
            CommitNow();
        else if (!_isGathering)
            _isGathering = _groupDue!.Change(settings.GroupDelay, Timeout.InfiniteTimeSpan);
    }

    private void CommitNow()
    {
        _isGathering = false;
        if (_groups.Next() is not { } group)
            return;
        _committingSince = node.Time.GetTimestamp();
        _events.Tell(group, Self);
    }

    private void OnCommitted(long sequenceNr)
    {
        _metrics.Commits.Record(node.Time.GetElapsedTime(_committingSince).TotalSeconds);
        var (writes, group) = _groups.Committed();
        // The next commit waits for the disk while this one is applied.
        Commit();
        try
        {
            promises.Apply(state, group.Entries, sequenceNr);
        }
        catch (EntryTableException e)
        {
            // The group is in the log, which replays it into the state when it is reopened.
            Refuse(writes, e.Message);
            OnFailed(e);
            return;
        }

        _changes.Record(group.Entries);
        // Reset after a commit, not after recovery: a full disk can be read but not written.
        _backoff.Reset();
        _metrics.Committed.Add(writes.Count);
        foreach (var write in writes)
            write.Replica.Tell(write, Self);
        FlushIfDue(writes.Count);
    }

    private void FlushIfDue(long committed)
    {
        _unflushed += committed;
        if (_unflushed < settings.FlushAfterEvents && !state.IsFlushDue)
            return;
        _unflushed = 0;
        _flusher.Tell(FlushDue.Instance, Self);
    }

    /// <param name="replayed">The number of entries that the next start would have to replay again.</param>
    private void OnRecovered(long replayed)
    {
        recovered.TrySetResult();
        _fault = null;
        _changes.Resume();
        // By now each of these replacements is either in the state or lost for good.
        _unsure.ForEach(refusal => refusal.Write.Replica.Tell(refusal, Self));
        _unsure.Clear();
        FlushIfDue(replayed);
    }

    private void OnFailed(Exception cause)
    {
        _changes.Suspend();
        Context.Stop(_events);
        _events = ActorRefs.Nobody;
        // An interrupted trim is repeated after the next flush.
        _flusher.Tell(LogTrimmed.Instance, Self);
        _fault = $"the journal has failed: {cause.Message}";
        Refuse(_fault);
        // A node that cannot read its journal does not start.
        if (recovered.TrySetException(new IOException(WhyUnreadable(cause), cause)))
            return;
        if (cause is TableStoppedException)
        {
            _log.Error(cause, ReplicaEvents.StateStopped, cause.Message);
            node.Stop.Fail(cause);
            return;
        }

        _hasFailed = _admission.HasReplayed = true;
        var pause = _backoff.Next();
        _log.Error(ReplicaEvents.JournalFailed, pause.TotalMilliseconds, cause.Message);
        Timers.StartSingleTimer("open", OpenAgain.Instance, pause);
    }

    private static string WhyUnreadable(Exception cause) => cause is EntryTableException
        ? cause.Message
        : $"the journal (journal.db, or the database) cannot be read: {cause.Message}. If it is damaged, restore a "
        + "backup of the whole data folder, or delete the folder and refill it from the replicas";

    private void Refuse(string reason) => Refuse(_groups.GiveUp(), reason);

    private void Refuse(List<JournalWrite> writes, string reason)
    {
        foreach (var write in writes)
        {
            var refusal = new JournalRefusal(write, reason);
            if (write.IsReplacement)
                _unsure.Add(refusal);
            else
                write.Replica.Tell(refusal, Self);
        }
    }

    private sealed record GroupDue : INoSerializationVerificationNeeded
    {
        public static GroupDue Instance { get; } = new();
    }

    private sealed record OpenAgain : INoSerializationVerificationNeeded
    {
        public static OpenAgain Instance { get; } = new();
    }
}
