using System.Runtime.CompilerServices;

namespace KvNode.Requests;

/// <summary>
/// One slot for each replica of a read. Immutable: <see cref="With"/> returns a changed copy. Up to three slots, enough
/// for nearly every read, are stored inline, because an array would be cloned at each step.
/// </summary>
internal readonly struct ReadSlots
{
    private readonly Few _few;
    private readonly ReadSlot[]? _many;

    /// <param name="count">The number of slots; all start idle.</param>
    public ReadSlots(int count)
    {
        Length = count;
        _many = count > Few.Length ? new ReadSlot[count] : null;
    }

    private ReadSlots(int count, in Few few, ReadSlot[]? many) => (Length, _few, _many) = (count, few, many);

    public int Length { get; }

    public ReadSlot this[int replica] => _many is null ? _few[replica] : _many[replica];

    public ReadSlots With(int replica, ReadSlot slot)
    {
        var (few, many) = (_few, (ReadSlot[]?)_many?.Clone());
        if (many is null)
            few[replica] = slot;
        else
            many[replica] = slot;
        return new ReadSlots(Length, few, many);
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

    [InlineArray(Length)]
    private struct Few
    {
        public const int Length = 3;

        private ReadSlot _first;
    }
}
