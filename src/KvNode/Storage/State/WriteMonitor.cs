namespace KvNode.Storage.State;

/// <summary>
/// Tells one reader which keys of a state have not been written since it began to read. What it has read of such a key
/// is as good as a new lookup. Thread-safe.
/// </summary>
internal sealed class WriteMonitor
{
    private Period? _period;

    /// <summary>Call it before reading. It ends the former period.</summary>
    public Period Begin()
    {
        var period = new Period(this);
        Interlocked.Exchange(ref _period, period);
        return period;
    }

    /// <summary>
    /// The state calls it both before and after the entries become visible, since a period may begin in between.
    /// </summary>
    public void Record(IReadOnlyList<Entry> entries)
    {
        // Either this sees a new period, or that period's reader sees what was written before this call.
        Interlocked.MemoryBarrier();
        if (Volatile.Read(ref _period) is not { } period)
            return;
        for (var i = 0; i < entries.Count; i++)
            period.Add(entries[i].Key);
    }

    /// <summary>Keeps a bit for each hash, so its size is fixed, and a key may seem written though it is not.</summary>
    internal sealed class Period(WriteMonitor monitor) : IDisposable
    {
        /// <summary>They take 64 KiB. After 5,000 writes, one other key in a hundred seems written.</summary>
        private const int Bits = 1 << 19;

        private readonly ulong[] _written = new ulong[Bits / 64];

        /// <summary>Always false once the period has ended.</summary>
        public bool IsUnchanged(Key key) =>
            (Volatile.Read(ref WordOf(key)) & BitOf(key)) == 0 && Volatile.Read(ref monitor._period) == this;

        public void Dispose() => Interlocked.CompareExchange(ref monitor._period, null, this);

        internal void Add(Key key) => Interlocked.Or(ref WordOf(key), BitOf(key));

        private static ulong BitOf(Key key) => 1UL << (int)(key.Hash % 64);

        private ref ulong WordOf(Key key) => ref _written[key.Hash % Bits / 64];
    }
}
