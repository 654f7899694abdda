namespace KvMessages.Replica;

/// <summary>
/// A set of prefixes in four bytes each, small enough to travel with every <see cref="ReadChanges"/>. It passes all
/// keys that have one of them, and a few others.
/// </summary>
public sealed class ChangeFilter
{
    /// <summary>Longer prefixes are cut to a multiple of this, which bounds the hashes that one key costs.</summary>
    private const int Step = 64;

    internal ChangeFilter(uint[] lengths, uint[] hashes) => (Lengths, Hashes) = (lengths, hashes);

    /// <summary>Ascending.</summary>
    internal uint[] Lengths { get; }

    /// <summary>Ascending.</summary>
    internal uint[] Hashes { get; }

    public static ChangeFilter Of(params IEnumerable<KeyPrefix> prefixes)
    {
        var lengths = new HashSet<uint>();
        var hashes = new HashSet<uint>();
        foreach (var prefix in prefixes)
        {
            var length = prefix.Utf8.Length < Step ? prefix.Utf8.Length : prefix.Utf8.Length / Step * Step;
            lengths.Add((uint)length);
            hashes.Add((uint)XxHash64.Hash(prefix.Utf8.Span[..length]));
        }

        return new ChangeFilter([.. lengths.Order()], [.. hashes.Order()]);
    }

    public bool Passes(Key key)
    {
        foreach (var length in Lengths)
        {
            if (length > key.Utf8.Length)
                break;
            if (Array.BinarySearch(Hashes, (uint)XxHash64.Hash(key.Utf8.Span[..(int)length])) >= 0)
                return true;
        }

        return false;
    }
}
