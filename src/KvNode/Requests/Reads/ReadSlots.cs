namespace KvNode.Requests;

/// <summary>One slot for each replica of a read. Immutable: <see cref="With"/> returns a changed copy.</summary>
internal readonly struct ReadSlots
{
    private readonly ReadSlot[] _slots;

    /// <param name="count">The number of slots; all start idle.</param>
    public ReadSlots(int count) => _slots = new ReadSlot[count];

    private ReadSlots(ReadSlot[] slots) => _slots = slots;

    /// <summary>0 in a default <see cref="ReadQuorum"/>, which has no array.</summary>
    public int Length => _slots?.Length ?? 0;

    public ReadSlot this[int replica] => _slots[replica];

    public ReadSlots With(int replica, ReadSlot slot)
    {
        var slots = _slots.AsSpan().ToArray();
        slots[replica] = slot;
        return new ReadSlots(slots);
    }

    /// <summary>The position of the first slot in this stage; -1 when there is none.</summary>
    public int First(ReadSlot.Stage stage)
    {
        for (var replica = 0; replica < Length; replica++)
        {
            if (this[replica].State == stage)
                return replica;
        }

        return -1;
    }

    public int Count(ReadSlot.Stage stage)
    {
        var count = 0;
        for (var replica = 0; replica < Length; replica++)
            count += this[replica].State == stage ? 1 : 0;
        return count;
    }
}
