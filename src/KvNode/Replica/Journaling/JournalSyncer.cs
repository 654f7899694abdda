using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Bounds what <c>durability = async</c> can lose: it syncs the journal once per interval, unless nothing was
/// committed. It blocks on the disk, so it has its own thread, and commits do not wait for it.
/// </summary>
/// <param name="sync">See <see cref="INodeStorage.SyncJournal"/>.</param>
internal sealed class JournalSyncer(NodeContext node, IEntryState state, Action sync, TimeSpan interval)
    : UntypedActor, IWithTimers
{
    public const string Name = "journal-syncer";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private JournalMark? _synced;
    private bool _isFailing;

    /// <summary>After a failed sync, the success of another one would prove nothing.</summary>
    private bool _hasGivenUp;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(Name, new SyncDue(), interval);

    /// <summary>The last commits of a node that stops must not wait for the operating system either.</summary>
    protected override void PostStop() => Sync();

    protected override void OnReceive(object message)
    {
        if (message is SyncDue)
        {
            Sync();
        }
        else if (message is FlushNow)
        {
            Sync();
            Sender.Tell(new FlushDone(), Self);
        }
        else
        {
            Unhandled(message);
        }
    }

    private void Sync()
    {
        // A write is applied before it is acknowledged, so this checkpoint covers all acknowledgements so far.
        var checkpoint = state.Mark;
        if (checkpoint == _synced || _hasGivenUp)
            return;
        try
        {
            sync();
            (_synced, _isFailing) = (checkpoint, false);
        }
        catch (TableStoppedException e)
        {
            _hasGivenUp = true;
            _log.Error(e, ReplicaEvents.StateStopped, e.Message);
            node.Stop.Fail(e);
        }
        catch (IOException e)
        {
            if (!_isFailing)
                _log.Error(ReplicaEvents.JournalNotSynced, interval.TotalMilliseconds, e.Message);
            _isFailing = true;
        }
    }

    private sealed record SyncDue;
}
