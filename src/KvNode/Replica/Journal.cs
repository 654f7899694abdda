using Akka.Actor;
using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Storage;

namespace KvNode.Replica;

/// <summary>
/// Commits the entries of all partitions, applies them to the state, and only then tells the replicas. When its
/// <see cref="JournalLog"/> fails, writes are refused until that has been opened anew; then the state has what the log
/// has, whatever the replicas were told.
/// </summary>
internal sealed class Journal : UntypedActor, IWithTimers
{
    public const string Name = "journal";

    private readonly JournalPlan _plan;
    private readonly TaskCompletionSource _recovered;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Backoff _backoff;
    private readonly WriteGroups _groups;

    /// <summary>Replacements that the log may have: nobody may read their keys before it is known.</summary>
    private readonly List<JournalRefusal> _unsure = [];

    private IActorRef _flusher = ActorRefs.Nobody;
    private IActorRef _events = ActorRefs.Nobody;

    /// <summary>Why nothing can be written now; null when it can.</summary>
    private string? _fault = "the journal is being opened";

    /// <summary>And has written nothing since.</summary>
    private bool _hasFailed;

    private long _committingSince;
    private long _unflushed;

    /// <summary>The actor system's own timers are too coarse.</summary>
    private ITimer? _groupDue;

    private bool _isGathering;

    /// <param name="recovered">Done when writes are taken; fails when the first recovery does.</param>
    public Journal(JournalPlan plan, TaskCompletionSource recovered)
    {
        (_plan, _recovered) = (plan, recovered);
        _backoff = new Backoff(plan.Settings.RestartBackoffMin, plan.Settings.RestartBackoffMax);
        _groups = new WriteGroups(plan.Settings.GroupSize, plan.Settings.MemtableSize);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        var (plan, self) = (_plan, Self);
        _flusher = Context.ActorOf(
            Props.Create(() => new StateFlusher(plan, self)).WithDispatcher(LocalReplica.Dispatcher), StateFlusher.Name);
        _groupDue = plan.Time.CreateTimer(
            _ => self.Tell(GroupDue.Instance), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        OpenLog();
    }

    /// <summary>Nobody shall wait for an answer that cannot come.</summary>
    protected override void PostStop()
    {
        _groupDue?.Dispose();
        Refuse("the journal has stopped");
    }

    /// <summary>A log that throws has failed.</summary>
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
            case FlushNow:
                _flusher.Forward(message);
                break;
            case TrimLog when _fault is null:
                _events.Forward(message);
                break;
            case TrimLog:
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
                // Of a log that was given up.
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void OnNews(JournalMessage news)
    {
        switch (news)
        {
            case GroupCommitted committed:
                OnCommitted(committed.SequenceNr);
                break;
            case LogRecovered recovered:
                OnRecovered(recovered.Entries);
                break;
            case LogWritten when _hasFailed:
                _hasFailed = false;
                _log.Info(LogTexts.JournalBack);
                break;
            case LogReplaced:
                OpenLog();
                break;
            case LogFailed failed:
                OnFailed(failed.Cause);
                break;
        }
    }

    private void OpenLog()
    {
        var (state, mayLoseItsEnd) = (_plan.State, !_plan.Settings.Fsync);
        _events = Context.ActorOf(Props.Create(() => new JournalLog(state, mayLoseItsEnd)));
    }

    private void Take(JournalWrite write)
    {
        if ((_fault ?? _groups.Refusal ?? StateIsFull()) is { } reason)
        {
            write.Replica.Tell(new JournalRefusal(write, reason), Self);
            return;
        }

        _groups.Add(write);
        Commit();
    }

    private string? StateIsFull() => _plan.State.IsFull
        ? $"the state is full: {_plan.Settings.MemtableSize} bytes wait to be flushed to {_plan.State.Table.Place}"
        : null;

    private void Commit()
    {
        if (!_groups.MayGrow || _plan.Settings.GroupDelay == TimeSpan.Zero)
            CommitNow();
        else if (!_isGathering)
            _isGathering = _groupDue!.Change(_plan.Settings.GroupDelay, Timeout.InfiniteTimeSpan);
    }

    private void CommitNow()
    {
        _isGathering = false;
        if (_groups.Next() is not { } group)
            return;
        _committingSince = _plan.Time.GetTimestamp();
        _events.Tell(group, Self);
    }

    private void OnCommitted(long sequenceNr)
    {
        _plan.Commits?.Record(_plan.Time.GetElapsedTime(_committingSince).TotalSeconds);
        var (writes, group) = _groups.Committed();
        // The next commit waits for the disk while this one is applied.
        Commit();
        try
        {
            _plan.State.Apply(group.Entries, sequenceNr);
        }
        catch (EntryTableException e)
        {
            // The log has the group, and brings it to the state when it is opened anew.
            Refuse(writes, e.Message);
            OnFailed(e);
            return;
        }

        // Not when it was read: a full disk lets it be read and takes nothing.
        _backoff.Reset();
        _plan.Committed?.Add(writes.Count);
        foreach (var write in writes)
            write.Replica.Tell(write, Self);
        FlushIfDue(writes.Count);
    }

    private void FlushIfDue(long committed)
    {
        _unflushed += committed;
        if (_unflushed < _plan.Settings.FlushAfterEvents && !_plan.State.IsFlushDue)
            return;
        _unflushed = 0;
        _flusher.Tell(FlushDue.Instance, Self);
    }

    /// <param name="replayed">Entries that the next start would replay again.</param>
    private void OnRecovered(long replayed)
    {
        _recovered.TrySetResult();
        _fault = null;
        // The state has them now, or nobody ever will.
        _unsure.ForEach(refusal => refusal.Write.Replica.Tell(refusal, Self));
        _unsure.Clear();
        FlushIfDue(replayed);
    }

    private void OnFailed(Exception cause)
    {
        Context.Stop(_events);
        _events = ActorRefs.Nobody;
        // What it was deleting is deleted after the next flush.
        _flusher.Tell(LogTrimmed.Instance, Self);
        _fault = $"the journal has failed: {cause.Message}";
        Refuse(_fault);
        // A node that cannot read its journal does not start.
        if (_recovered.TrySetException(new IOException(WhyUnreadable(cause), cause)))
            return;
        if (cause is TableStoppedException)
        {
            _log.Error(cause, LogTexts.StateStopped, cause.Message);
            NodeStop.Of(Context.System).Fail(cause);
            return;
        }

        _hasFailed = true;
        var pause = _backoff.Next();
        _log.Error(LogTexts.JournalFailed, pause.TotalMilliseconds, cause.Message);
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
