using System.Runtime.InteropServices;

namespace KvNode.Transactions.Forwarding;

/// <summary>
/// Knows which keys are <em>contested</em>, that is, have transactions on several nodes, and where those should meet.
/// A wrong answer costs time, but never safety. Not thread-safe.
/// </summary>
/// <remarks>Times are on the node's monotonic clock.</remarks>
internal sealed class Rivalries
{
    /// <summary>A key stays contested for this long after the last sign of a rival.</summary>
    public static readonly TimeSpan Linger = TimeSpan.FromSeconds(2);

    /// <summary>Stands for this node among the origins.</summary>
    private const ulong Own = 0;

    private readonly RecentKeys<TimeSpan> _contestedUntil = new();
    private readonly RecentKeys<Visitors> _visitors = new();

    /// <summary>The key has another node's intent, or a target has reported a rival.</summary>
    public void NoteRival(Key key, TimeSpan now) => _contestedUntil.Set(key, now + Linger);

    /// <summary>
    /// The partition whose owners are the targets. Contested keys with different homes go to the lowest, so that all
    /// nodes choose alike whatever the order of the operations.
    /// </summary>
    /// <returns>Null if no key is contested.</returns>
    public int? HomeOf(IReadOnlyList<TransactionOperation> operations, TimeSpan now)
    {
        int? lowest = null;
        foreach (var operation in operations)
        {
            if (now < _contestedUntil.Find(operation.Key))
                lowest = Math.Min(lowest ?? int.MaxValue, HomeOf(operation.Key));
        }

        return lowest;
    }

    /// <summary>Another node has forwarded a transaction to this one.</summary>
    /// <returns>The indexes of the operations whose keys have recently had one from yet another node, or from this.
    /// </returns>
    public List<int> NoteForwarded(ulong origin, IReadOnlyList<TransactionOperation> operations, TimeSpan now)
    {
        List<int> contested = [];
        for (var index = 0; index < operations.Count; index++)
        {
            if (now < Visit(operations[index].Key, origin, now).OtherUntil)
                contested.Add(index);
        }

        return contested;
    }

    /// <summary>This node runs a transaction of its own client. It counts only for keys that others forward.</summary>
    public void NoteOwn(IReadOnlyList<TransactionOperation> operations, TimeSpan now)
    {
        foreach (var operation in operations)
        {
            if (_visitors.Find(operation.Key) is not null)
                Visit(operation.Key, Own, now);
        }
    }

    /// <summary>Keys that are used together tend to share their text up to the first slash.</summary>
    private static int HomeOf(Key key)
    {
        var text = key.Utf8.Span;
        return Key.PartitionOf(text[..Math.Max(0, text.IndexOf((byte)'/'))]);
    }

    private Visitors Visit(Key key, ulong origin, TimeSpan now)
    {
        var before = _visitors.Find(key) ?? new Visitors(origin, now, now);
        var after = new Visitors(origin, now + Linger, before.Last == origin ? before.OtherUntil : before.LastUntil);
        _visitors.Set(key, after);
        return after;
    }

    /// <param name="Last">The origin of the key's last transaction.</param>
    /// <param name="LastUntil">When that stops counting.</param>
    /// <param name="OtherUntil">The same for the last transaction of any other origin.</param>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Visitors(ulong Last, TimeSpan LastUntil, TimeSpan OtherUntil);
}
