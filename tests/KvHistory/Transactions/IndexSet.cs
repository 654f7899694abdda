using System.Runtime.InteropServices;

namespace KvHistory.Transactions;

/// <summary>An immutable set of numbers from 0 on. Only sets that began with one capacity may be compared.</summary>
internal sealed class IndexSet
{
    private const int WordBits = 64;

    private readonly ulong[] _words;

    private IndexSet(ulong[] words, int count) => (_words, Count) = (words, count);

    public int Count { get; }

    public static IndexSet Empty(int capacity) => new(new ulong[(capacity / WordBits) + 1], 0);

    public bool Contains(int index) => (_words[index / WordBits] & BitOf(index)) != 0;

    /// <param name="index">Not yet in the set.</param>
    public IndexSet With(int index)
    {
        ulong[] words = [.. _words];
        words[index / WordBits] |= BitOf(index);
        return new IndexSet(words, Count + 1);
    }

    public bool IsSubsetOf(IndexSet other)
    {
        for (var word = 0; word < _words.Length; word++)
        {
            if ((_words[word] & ~other._words[word]) != 0)
                return false;
        }

        return true;
    }

    public override bool Equals(object? obj) => obj is IndexSet other && Count == other.Count && IsSubsetOf(other);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.AddBytes(MemoryMarshal.AsBytes(_words.AsSpan()));
        return hash.ToHashCode();
    }

    private static ulong BitOf(int index) => 1UL << (index % WordBits);
}
