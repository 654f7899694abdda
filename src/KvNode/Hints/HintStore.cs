using Akka.Event;
using KvNode.Storage;

namespace KvNode.Hints;

/// <summary>
/// Owns the hint logs, one for each peer. It blocks on the disk, so it has its own thread. Hints that coordinators
/// leave in the buffer are written together a few milliseconds later. A disk failure only loses hints, and those are
/// counted.
/// </summary>
internal sealed class HintStore(
    HintBuffer buffer, IHintFolder folder, HintLogLimits limits, HintRetention retention, TimeSpan syncInterval)
    : UntypedActor, IWithTimers
{
    public const string Name = "store";

    /// <summary>Lets many hints share one write.</summary>
    private static readonly TimeSpan WriteDelay = TimeSpan.FromMilliseconds(10);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<string, HintQueue> _queues = new(StringComparer.Ordinal);

    /// <summary>The disk has failed, and nothing was written since.</summary>
    private bool _isFailing;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(
        HintBuffer buffer, IHintFolder folder, HintLogLimits limits, HintRetention retention, TimeSpan syncInterval) =>
        Akka.Actor.Props.Create(() => new HintStore(buffer, folder, limits, retention, syncInterval))
            .WithDispatcher(StorageDispatchers.Blocking);

    protected override void PreStart()
    {
        // Open the logs of former members too, so that their hints are dropped.
        Guard(() =>
        {
            foreach (var peer in HintLog.PeersIn(folder))
                QueueFor(peer);
        });
        buffer.Attach(Self);
        ScheduleSync();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case HintsWaiting:
                Timers.StartSingleTimer(nameof(WriteDue), new WriteDue(), WriteDelay);
                break;
            case WriteDue:
                Write();
                break;
            case ReadHints read:
                // Flush the buffer first, so that an empty page means that no hints are left.
                Write();
                Sender.Tell(Read(read), Self);
                break;
            case SettleHints settled:
                Guard(() => QueueFor(settled.Peer).Settle(settled.Page, settled.Failed));
                break;
            case Tick:
                Write();
                Sync();
                break;
            case SyncHints:
                Write();
                Sync();
                Sender.Tell(new HintsSynced(), Self);
                break;
            default:
                Unhandled(message);
                break;
        }

        // Empty logs have nothing to sync or to expire.
        if (buffer.Counters.HasPending && !Timers.IsTimerActive(nameof(Tick)))
            ScheduleSync();
    }

    protected override void PostStop()
    {
        try
        {
            Write();
            Sync();
        }
        finally
        {
            foreach (var queue in _queues.Values)
                queue.Dispose();
        }
    }

    /// <summary>Not periodic: on a slow disk, syncs would pile up in front of the deliveries' reads.</summary>
    private void ScheduleSync() => Timers.StartSingleTimer(nameof(Tick), new Tick(), syncInterval);

    private HintQueue QueueFor(string peer)
    {
        if (!_queues.TryGetValue(peer, out var queue))
            _queues[peer] = queue = new HintQueue(peer, folder, limits, retention, buffer.Counters, OnDamage);
        return queue;
    }

    private void OnDamage(string what) => _log.Warning(HintEvents.HintsDamaged, what);

    private void Write()
    {
        foreach (var group in buffer.Take().GroupBy(waiting => waiting.Peer, waiting => waiting.Hint))
        {
            List<Hint> hints = [.. group];
            HintQueue? queue = null;
            if (Guard(() => (queue = QueueFor(group.Key)).Append(hints)))
                _isFailing = false;
            // A queue counts its own lost hints, but this one could not be opened.
            else if (queue is null)
                buffer.Counters.Add(HintOutcome.DiskFailed, hints.Count);
        }
    }

    private object Read(ReadHints read)
    {
        object answer = new Status.Failure(new IOException("the hint log cannot be read"));
        Guard(() => answer = QueueFor(read.Peer).Read(read.MaxCount, read.MaxBytes));
        return answer;
    }

    private void Sync()
    {
        foreach (var queue in _queues.Values)
            Guard(queue.Sync);
    }

    /// <summary>False when the disk fails. Logs only the first failure since the last successful write.</summary>
    private bool Guard(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (IOException e)
        {
            if (!_isFailing)
                _log.Warning(HintEvents.HintsNotKept, e.Message);
            _isFailing = true;
            return false;
        }
    }

    private sealed record Tick;

    private sealed record WriteDue;
}
