using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Bounds what <c>durability = async</c> can lose: it syncs the journal once per interval, unless nothing was
/// committed, and at once for held answers. It blocks on the disk, so it has its own thread, and commits do not wait
/// for it.
/// </summary>
/// <param name="trySync">Syncs the journal, and returns what <see cref="JournalProgress.Sync"/> does.</param>
internal sealed class JournalSyncer(
    NodeContext node, IEntryState state, Func<bool> trySync, HeldAnswers answers, TimeSpan interval)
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
        else if (message is AnswerHeld)
        {
            // One sync releases many answers, whose messages then find nothing to do.
            if (answers.Count > 0)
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
        var held = answers.Count;
        if (held > 0 || state.Mark != _synced)
            answers.Release(held, _hasGivenUp ? "the journal cannot be synced" : TrySync());
    }

    /// <returns>Why some applied entries may not be durable; null if all are.</returns>
    private string? TrySync()
    {
        // A write is applied before it is acknowledged, so this checkpoint covers all acknowledgements so far.
        var checkpoint = state.Mark;
        try
        {
            var isDurable = trySync();
            _isFailing = false;
            if (!isDurable)
                return JournalBarrier.NotDurable;
            _synced = checkpoint;
            return null;
        }
        catch (TableStoppedException e)
        {
            _hasGivenUp = true;
            _log.Error(e, ReplicaEvents.StateStopped, e.Message);
            node.Stop.Fail(e);
            return e.Message;
        }
        catch (IOException e)
        {
            if (!_isFailing)
                _log.Error(ReplicaEvents.JournalNotSynced, interval.TotalMilliseconds, e.Message);
            _isFailing = true;
            return e.Message;
        }
    }

    internal sealed record AnswerHeld;

    private sealed record SyncDue;
}
