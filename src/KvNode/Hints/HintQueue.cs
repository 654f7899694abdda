using System.Runtime.InteropServices;

namespace KvNode.Hints;

/// <summary>
/// The hints for one peer. It wraps the peer's log, skips obsolete hints, and counts each hint's outcome once. All
/// members throw an <see cref="IOException"/> when the disk fails, and can be used again afterwards.
/// </summary>
internal sealed class HintQueue : IDisposable
{
    private readonly HintRetention _retention;
    private readonly HintCounters _counters;
    private readonly Action<string> _warn;
    private readonly string _peer;
    private readonly NewestHints _newest;
    private readonly HintLog _log;
    private int _lost;

    /// <param name="warn">Is told of damage.</param>
    public HintQueue(
        string peer, IHintFolder folder, HintLogLimits limits, HintRetention retention, HintCounters counters,
        Action<string> warn)
    {
        _peer = peer;
        _retention = retention;
        _counters = counters;
        _warn = warn;
        _newest = new NewestHints(limits.MaxKeys);
        _log = HintLog.Open(folder, peer, limits, warn, hint => _newest.Add(hint.Entry));
        Publish();
    }

    /// <summary>Drops the hints that do not fit into the log.</summary>
    public void Append(List<Hint> hints)
    {
        var bytes = 0;
        var fitting = hints.TakeWhile(hint => _log.HasRoomFor(bytes += HintCodec.SizeOf(hint.Entry))).Count();
        _counters.Add(HintOutcome.LogFull, hints.Count - fitting);
        var before = _log.Count;
        try
        {
            _log.Append(CollectionsMarshal.AsSpan(hints)[..fitting]);
        }
        finally
        {
            var stored = _log.Count - before;
            foreach (var hint in hints.Take(stored))
                _newest.Add(hint.Entry);
            _counters.AddStored(stored);
            _counters.Add(HintOutcome.DiskFailed, fitting - stored);
            Publish();
        }
    }

    /// <summary>The next hints to deliver. They stay in the log until <see cref="Settle"/>.</summary>
    public HintPage Read(int maxCount, int maxBytes)
    {
        try
        {
            return _log.Read(maxCount, maxBytes, _warn, LeaveOut);
        }
        finally
        {
            Publish();
        }
    }

    /// <summary>Removes a delivered page, and queues its failed hints again.</summary>
    public void Settle(HintPage page, IReadOnlyList<Hint> failed)
    {
        try
        {
            // Append before advancing: a crash in between only delivers hints twice, which is harmless.
            _log.Append([.. failed]);
            if (!_log.Advance(page))
                return;
            _counters.Add(HintOutcome.Delivered, page.Hints.Count - failed.Count);
            foreach (var outcome in page.LeftOut)
                _counters.Add(outcome);
        }
        finally
        {
            Publish();
        }
    }

    /// <summary>Drops expired hints and those for a former member, and syncs the rest to disk.</summary>
    public void Sync()
    {
        try
        {
            _counters.Add(HintOutcome.TooOld, _log.DropOlderThan(_retention.Horizon));
            if (_retention.IsGone(_peer))
                _counters.Add(HintOutcome.Moved, _log.DropOlderThan(long.MaxValue));
            _log.Sync();
        }
        finally
        {
            Publish();
        }
    }

    public void Dispose() => _log.Dispose();

    private HintOutcome? LeaveOut(Hint hint) => hint.CreatedAt < _retention.Horizon ? HintOutcome.TooOld
        : _newest.HasNewerThan(hint.Entry) ? HintOutcome.Overwritten
        : _retention.IsReplica(_peer, hint) ? null
        : HintOutcome.Moved;

    private void Publish()
    {
        _counters.Add(HintOutcome.Damaged, _log.Lost - _lost);
        _lost = _log.Lost;
        if (_log.Count == 0)
            _newest.Clear();
        _counters.SetPending(_peer, new HintBacklog(_log.Count, _log.Bytes, _log.OldestAt));
    }
}
