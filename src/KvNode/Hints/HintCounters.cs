using System.Collections.Concurrent;
using System.Text.Json;

namespace KvNode.Hints;

/// <summary>Counts a node's hints since its start, for reports and metrics. Safe to use from all threads.</summary>
public sealed class HintCounters
{
    private static readonly HintOutcome[] Outcomes = Enum.GetValues<HintOutcome>();

    private readonly long[] _byOutcome = new long[Outcomes.Length];
    private readonly ConcurrentDictionary<string, HintBacklog> _pending = new(StringComparer.Ordinal);
    private long _stored;

    /// <summary>A peer that had no backlog has one now.</summary>
    internal event Action? BacklogBegan;

    /// <summary>Hints written to a log. A hint that is queued again after a failed delivery counts once.</summary>
    public long Stored => Interlocked.Read(ref _stored);

    /// <summary>The number of hints with this outcome.</summary>
    public long this[HintOutcome outcome] => Interlocked.Read(ref _byOutcome[(int)outcome]);

    /// <summary>Hints that were lost, leaving their replicas to be mended by reads and repairs.</summary>
    public long Dropped => Outcomes.Where(IsDrop).Sum(outcome => this[outcome]);

    /// <summary>The backlog of each peer that has one, by address.</summary>
    /// <remarks>A copy: LINQ counts a collection before it copies it, and so fails on one that changes.</remarks>
    public IReadOnlyDictionary<string, HintBacklog> Pending => _pending.ToArray().ToDictionary(StringComparer.Ordinal);

    internal bool HasPending => !_pending.IsEmpty;

    public HintBacklog PendingFor(string peer) => _pending.GetValueOrDefault(peer) ?? HintBacklog.None;

    /// <summary>A summary for the log, without the outcomes that never occurred.</summary>
    public override string ToString()
    {
        var ends = Outcomes.Where(outcome => this[outcome] > 0)
            .Select(outcome => $", {JsonNamingPolicy.SnakeCaseLower.ConvertName($"{outcome}")} {this[outcome]}");
        return $"stored {Stored}{string.Concat(ends)}, pending {Pending.Values.Sum(backlog => (long)backlog.Count)}";
    }

    internal void AddStored(int count) => Interlocked.Add(ref _stored, count);

    internal void Add(HintOutcome outcome, int count = 1) => Interlocked.Add(ref _byOutcome[(int)outcome], count);

    internal void SetPending(string peer, HintBacklog backlog)
    {
        if (backlog.Count == 0)
            _pending.TryRemove(peer, out _);
        else if (_pending.TryAdd(peer, backlog))
            BacklogBegan?.Invoke();
        else
            _pending[peer] = backlog;
    }

    private static bool IsDrop(HintOutcome outcome) =>
        outcome is not (HintOutcome.Delivered or HintOutcome.Overwritten);
}
