using Akka.Event;
using KvNode.Clock;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica;

/// <summary>
/// Replaces expired values with tombstones of the same version and tag, which supersede them. It works page by page
/// through the partitions' normal write path. It blocks on the disk, so it has its own thread. No value is loaded: a
/// page has none, and a partition looks up only a key that may have been written since its page was read.
/// </summary>
/// <param name="writes">That of the table's state.</param>
/// <param name="replicas">Takes the writes.</param>
internal sealed class Sweeper(
    IEntryTable table, WriteMonitor writes, IActorRef replicas, StorageSettings settings, HybridClock clock)
    : UntypedActor, IWithTimers
{
    public const string Name = "sweeper";

    /// <summary>A partition that has not answered by then may never do so.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(10);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private long _upTo;
    private Entry? _last;
    private WriteMonitor.Period? _sincePage;
    private int _unanswered;
    private bool _isSweeping;
    private string? _fault;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(
        Name, new IntervalPassed(), settings.SweepInterval, settings.SweepInterval);

    /// <summary>The timeout and the period would outlive a restart.</summary>
    protected override void PostStop() => End(null);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case IntervalPassed when !_isSweeping && clock.Expiry.SweepUpTo is { } upTo:
                Begin(upTo);
                break;
            case IntervalPassed:
                break;
            case ReplicaReply reply when _isSweeping && _unanswered > 0:
                OnAnswer(reply);
                break;
            case ReceiveTimeout:
                End("timed out waiting for a partition");
                break;
            case ReplicaReply:
                // A late reply to an abandoned sweep.
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Begin(long upTo)
    {
        _isSweeping = true;
        _upTo = upTo;
        _last = null;
        _fault = null;
        SetReceiveTimeout(AnswerTimeout);
        TombstonePage();
    }

    private void TombstonePage()
    {
        while (_isSweeping && _unanswered == 0)
            TombstoneOrPassPage();
    }

    private void TombstoneOrPassPage()
    {
        var sincePage = _sincePage = writes.Begin();
        IReadOnlyList<Entry> expired;
        try
        {
            using var reader = table.OpenReader();
            expired = reader.Expired(_last, _upTo, settings.SweepBatch);
        }
        catch (EntryTableException e)
        {
            End(e.Message);
            return;
        }

        if (expired.Count == 0)
        {
            End(null);
            return;
        }

        _last = expired[^1];
        // A tombstone would erase the intent, and with it a write that may be committed.
        var byIntent = expired.ToLookup(entry => entry.Intent is not null);
        if (byIntent.Contains(true))
            Context.System.EventStream.Publish(new ExpiredIntents([.. byIntent[true].Select(entry => entry.Key)]));
        _unanswered = byIntent[false].Count();
        foreach (var entry in byIntent[false])
            replicas.Tell(RequestFor(entry, sincePage), Self);
    }

    private static WriteReplica RequestFor(Entry expired, WriteMonitor.Period sincePage) =>
        new(expired.Expire()) { KnownEntry = () => sincePage.IsUnchanged(expired.Key) ? expired : null };

    private void OnAnswer(ReplicaReply reply)
    {
        _fault = (reply as ReplicaFailed)?.Reason ?? _fault;
        if (--_unanswered > 0)
            return;
        if (_fault is null)
            TombstonePage();
        else
            End(_fault);
    }

    private void End(string? fault)
    {
        _isSweeping = false;
        _unanswered = 0;
        _sincePage?.Dispose();
        _sincePage = null;
        SetReceiveTimeout(null);
        if (fault is not null)
            _log.Warning(ReplicaEvents.SweepFailed, settings.SweepInterval, fault);
    }

    private sealed record IntervalPassed : INotInfluenceReceiveTimeout;
}
