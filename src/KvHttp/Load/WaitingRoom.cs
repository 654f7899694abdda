namespace KvHttp.Load;

/// <summary>
/// Decides which waiting request goes next. In each lane, a client has a queue for small requests and one for large
/// ones, and the queues take turns. What the first of a queue lacks is kept from those with a later turn, so none
/// starves. Not thread-safe.
/// </summary>
internal sealed class WaitingRoom(MemoryBudget memory)
{
    private readonly LinkedList<Line> _turns = [];
    private readonly Dictionary<(Lane, bool IsLarge, string Client), Line> _lines = [];
    private readonly HashSet<Lane> _full = [];
    private long _unread;

    public int Count { get; private set; }

    /// <summary>
    /// Connections bound the number of waiters. Their bodies may add up to one more budget, of which the last eighth is
    /// for clients that have none waiting.
    /// </summary>
    public bool HasRoomFor(in Cost cost, string client)
    {
        var reserved = _lines.ContainsKey((cost.Lane, cost.IsLarge, client)) ? memory.Limit / 8 : 0;
        return _unread == 0 || cost.Unread <= Math.Max(0, memory.Limit - reserved - _unread);
    }

    public Waiter Add(in Cost cost, string client)
    {
        // A response that is underway queues alone, since one ahead of it might be waiting for its memory.
        var key = (cost.Lane, cost.IsLarge, client);
        if (cost.IsUnderway || !_lines.TryGetValue(key, out var line))
        {
            line = new Line(key);
            if (!cost.IsUnderway)
                _lines[key] = line;
        }

        if (line.Waiters.Count == 0)
            _turns.AddLast(line.Turn);
        var waiter = new Waiter(cost, line);
        line.Waiters.AddLast(waiter.ListNode);
        (Count, _unread) = (Count + 1, _unread + cost.Unread);
        return waiter;
    }

    public void Remove(Waiter waiter)
    {
        var line = waiter.Line;
        line.Waiters.Remove(waiter.ListNode);
        (Count, _unread) = (Count - 1, _unread - waiter.Cost.Unread);
        if (line.Waiters.Count > 0)
            return;
        _turns.Remove(line.Turn);
        if (!waiter.Cost.IsUnderway)
            _lines.Remove(line.Name);
    }

    /// <summary>Admits every waiter whose turn has come and whose cost fits.</summary>
    public void Admit()
    {
        _full.Clear();
        var isShort = false;
        LinkedListNode<Line>? blocked = null;
        while ((blocked is null ? _turns.First : blocked.Next) is { Value: var line })
        {
            var first = line.Waiters.First!.Value;
            line.Shortage = _full.Contains(first.Cost.Lane) ? Shortage.Permits
                : isShort && !MayOvertake(first.Cost) ? Shortage.Memory
                : first.Cost.Take();
            if (line.Shortage == Shortage.None)
            {
                _turns.Remove(line.Turn);
                _turns.AddLast(line.Turn);
                Remove(first);
                first.SetResult();
                continue;
            }

            blocked = line.Turn;
            if (line.Shortage == Shortage.Permits)
                _full.Add(first.Cost.Lane);
            else
                isShort = true;
        }

        memory.IsShort = isShort;
    }

    /// <summary>Small requests keep their share, and responses that are underway go on one at a time.</summary>
    private bool MayOvertake(in Cost cost) =>
        cost.Bytes == 0 || (cost.IsUnderway ? cost.Lane.Taken == 0 : !cost.IsLarge && memory.HasSmallShare);

    internal sealed class Line((Lane, bool, string) name)
    {
        public (Lane Lane, bool IsLarge, string Client) Name => name;

        public LinkedListNode<Line> Turn => field ??= new(this);

        public LinkedList<Waiter> Waiters { get; } = [];

        /// <summary>What its first waiter lacks.</summary>
        public Shortage Shortage { get; set; }

        /// <summary>A request has waited long and in vain, and the queue has not been empty since.</summary>
        public bool IsOverloaded { get; set; }
    }

    /// <summary>Completes when it is admitted.</summary>
    internal sealed class Waiter(Cost cost, Line line)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public Cost Cost => cost;

        public Line Line => line;

        public LinkedListNode<Waiter> ListNode => field ??= new(this);
    }
}
