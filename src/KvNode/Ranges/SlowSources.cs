using System.Collections.Concurrent;

namespace KvNode.Ranges;

/// <summary>
/// The members that this node's ranges have lately waited for in vain. Each page of a listing is a range of its own,
/// and would otherwise wait again, and add a scan to those that the member has yet to make. Thread-safe.
/// </summary>
internal sealed class SlowSources
{
    /// <summary>A member that stays slow thus costs a twentieth of a listing's time.</summary>
    private const int RestsPerWait = 20;

    private static readonly TimeSpan LongestRest = TimeSpan.FromSeconds(10);

    /// <summary>By ordinal, in monotonic time.</summary>
    private readonly ConcurrentDictionary<int, TimeSpan> _until = new();

    public bool Contains(RingMember member, TimeSpan now) =>
        _until.TryGetValue(member.Ordinal, out var until) && now < until;

    public void Add(RingMember member, TimeSpan waited, TimeSpan now) =>
        _until[member.Ordinal] = now + (RestsPerWait * waited < LongestRest ? RestsPerWait * waited : LongestRest);

    public void Remove(RingMember member) => _until.TryRemove(member.Ordinal, out _);
}
