using System.Runtime.InteropServices;
using KvMessages;
using KvNode.Storage.Buffered;

namespace KvNode.Storage;

/// <summary>
/// A direct-mapped cache of small entries that were recently written or read. The key's hash selects one slot, so a
/// lookup is one index and one comparison, and a new entry evicts the old one. Thread-safe and lock-free.
/// </summary>
/// <param name="limit">The size limit of the entries, in bytes.</param>
internal sealed class EntryCache(long limit)
{
    /// <summary>Larger entries cost more to send than to look up.</summary>
    internal const int Largest = 4096;

    /// <summary>An entry takes at least twice this much, so slots outnumber entries and collisions are rarer.</summary>
    private const int BytesPerSlot = 128;

    /// <summary>
    /// Each slot holds null, an <see cref="Entry"/>, or a marker left by an eviction. No object is stored twice, so
    /// finding the same object again proves that the slot was not written in between.
    /// </summary>
    private readonly object?[] _slots = new object?[limit / BytesPerSlot + 1];

    private long _bytes;

    /// <summary>The approximate memory use of the entries.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <param name="seen">The slot's content, to pass to <see cref="Keep"/> after a miss.</param>
    public Entry? Find(Key key, out object? seen)
    {
        seen = Volatile.Read(ref SlotOf(key));
        return seen is Entry entry && entry.Key.Equals(key) ? entry : null;
    }

    /// <summary>
    /// Caches an entry that was read after a miss in <see cref="Find"/>, unless its slot has been written since: that
    /// write may have been a newer entry.
    /// </summary>
    public void Keep(Entry read, object? seen)
    {
        var next = Next(read, seen);
        if (ReferenceEquals(Interlocked.CompareExchange(ref SlotOf(read.Key), next, seen), seen))
            Count(next, seen);
    }

    /// <summary>Caches an entry that has just become the newest of its key.</summary>
    public void Put(Entry written)
    {
        ref var slot = ref SlotOf(written.Key);
        var next = Next(written, Volatile.Read(ref slot));
        Count(next, Interlocked.Exchange(ref slot, next));
    }

    private ref object? SlotOf(Key key) => ref _slots[key.Hash % (ulong)_slots.Length];

    /// <summary>Returns the entry if it fits, or else a marker that empties the slot and frees its memory.</summary>
    private object Next(Entry entry, object? before) =>
        SizeOf(entry) is var size && size <= Largest && Bytes + size - SizeOf(before) <= limit
            ? Detached(entry)
            : new object();

    private void Count(object next, object? before)
    {
        if (SizeOf(next) - SizeOf(before) is var more and not 0)
            Interlocked.Add(ref _bytes, more);
    }

    private static long SizeOf(object? slot) => slot is Entry entry ? EntryBuffer.SizeOf(entry) : 0;

    /// <summary>Copies a value that is a slice of a larger message, so the message can be collected.</summary>
    private static Entry Detached(Entry entry) =>
        MemoryMarshal.TryGetArray(entry.Value, out var slice) && slice.Array!.Length > slice.Count
            ? Entry.Put(entry.Key, entry.Version, entry.Value.ToArray(), entry.ExpiresAt)
            : entry;
}
