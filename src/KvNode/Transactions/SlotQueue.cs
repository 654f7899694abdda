using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Hands out the slots of a <see cref="SlotPool"/> in the order of arrival. Thread-safe.</summary>
/// <param name="hasMajority">See <see cref="SlotPool.Take"/>.</param>
internal sealed class SlotQueue(SlotPool pool, Func<ushort, bool> hasMajority)
{
    private readonly Lock _lock = new();
    private readonly Queue<TimedReply> _waiting = [];

    public int Busy
    {
        get
        {
            lock (_lock)
                return pool.Busy;
        }
    }

    public bool IsFree(ushort number)
    {
        lock (_lock)
            return pool.IsFree(number);
    }

    /// <param name="waiter">Is sent its <see cref="OwnSlot"/>.</param>
    public void Await(TimedReply waiter)
    {
        lock (_lock)
            _waiting.Enqueue(waiter);
        Serve();
    }

    public void Return(OwnSlot slot)
    {
        lock (_lock)
            pool.Return(slot);
        Serve();
    }

    private void Serve()
    {
        while (Next() is var (waiter, slot))
        {
            if (waiter.TryAnswer(slot))
                continue;
            lock (_lock)
                pool.Return(slot);
        }
    }

    private (TimedReply Waiter, OwnSlot Slot)? Next()
    {
        lock (_lock)
            return _waiting.Count > 0 && pool.Take(hasMajority) is { } slot ? (_waiting.Dequeue(), slot) : null;
    }
}
