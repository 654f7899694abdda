using Akka.Event;
using KvNode.Clock;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Storage;

namespace KvNode.Replica.Restamping;

/// <summary>
/// Restamps the entries that this node wrote alone, once it knows the time, and then stops. It sends them in batches
/// through the partitions' normal write path. It blocks on the disk, so it has its own thread.
/// </summary>
/// <param name="partitions">Passes requests on to the partitions.</param>
internal sealed class ProvisionalRestamper(
    IEntryTable table, IActorRef partitions, HybridClock clock, ProvisionalWrites writes, IWriteBarrier barrier,
    NodeLimits limits)
    : UntypedActor, IWithTimers
{
    public const string Name = "lone-timer";

    private static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(20);

    private static readonly TimeSpan TryAgainEvery = TimeSpan.FromSeconds(1);

    /// <summary>A partition that has not answered by then may never do so.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(10);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private ProvisionalKeys? _keys;
    private int _unanswered;
    private int _restamped;
    private string? _fault;
    private bool _isFailing;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => PollAgain(PollEvery);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Poll when clock.Comparison.IsMade && !clock.IsApart:
                Context.Stop(Self);
                break;
            case Poll when _keys is null && writes.AreOver:
                Try(Begin);
                break;
            case Poll:
                break;
            case ReplicaReply reply when _unanswered > 0:
                OnAnswer(reply);
                break;
            case ReceiveTimeout:
                GiveUp("timed out waiting for a partition");
                break;
            case ReplicaReply:
                // A late reply to an abandoned attempt.
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _keys?.Dispose();

    private void Begin()
    {
        clock.Provisional.Save();
        _keys = writes.Keys is { } known ? new ProvisionalKeys(known) : new ProvisionalKeys(table, clock.Provisional);
        SetReceiveTimeout(AnswerTimeout);
        AskNext();
    }

    private void AskNext()
    {
        var keys = _keys!.Next(limits.RestampPage);
        _unanswered = keys.Count;
        foreach (var key in keys)
            partitions.Tell(new RestampReplica(key), Self);
        if (keys.Count == 0)
            End();
    }

    private void OnAnswer(ReplicaReply reply)
    {
        _fault = (reply as ReplicaFailed)?.Reason ?? _fault;
        _restamped += reply is Journaled { Version: var version } && version > Version.None ? 1 : 0;
        if (--_unanswered > 0)
            return;
        if (_fault is null)
            Try(AskNext);
        else
            GiveUp(_fault);
    }

    private void End()
    {
        RarePaths.Note(RarePath.ProvisionalRestamped);
        clock.Provisional.Finish(barrier);
        _log.Info(ReplicaEvents.WritesRestamped, _restamped);
        Context.Stop(Self);
    }

    private void Try(Action step)
    {
        try
        {
            step();
        }
        catch (Exception e) when (e is IOException or EntryTableException)
        {
            GiveUp(e.Message);
        }
    }

    /// <summary>Abandons this attempt and starts over after a pause.</summary>
    private void GiveUp(string reason)
    {
        if (!_isFailing)
            _log.Warning(ReplicaEvents.RestampFailed, reason);
        _isFailing = true;
        _keys?.Dispose();
        _keys = null;
        _unanswered = 0;
        _fault = null;
        SetReceiveTimeout(null);
        PollAgain(TryAgainEvery);
    }

    private void PollAgain(TimeSpan interval) =>
        Timers.StartPeriodicTimer(Name, new Poll(), interval, interval);

    private sealed record Poll : INotInfluenceReceiveTimeout;

    /// <summary>The keys whose entries may need restamping, from a remembered list or from a table scan.</summary>
    private sealed class ProvisionalKeys : IDisposable
    {
        private readonly IEnumerator<Key> _keys;

        public ProvisionalKeys(IEnumerable<Key> known) => _keys = known.GetEnumerator();

        public ProvisionalKeys(IEntryTable table, ProvisionalTime time)
            : this(TableScan.Of(table)
                .Where(entry => time.TimeOf(entry.Version) is not null)
                .Select(entry => entry.Key))
        {
        }

        /// <summary>Returns the next keys; fewer than requested only at the end.</summary>
        /// <exception cref="EntryTableException">The table cannot be read.</exception>
        public IReadOnlyList<Key> Next(int count)
        {
            var keys = new List<Key>(count);
            while (keys.Count < count && _keys.MoveNext())
                keys.Add(_keys.Current);
            return keys;
        }

        public void Dispose() => _keys.Dispose();
    }
}
