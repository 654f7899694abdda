namespace KvMessages.Repair;

/// <summary>
/// Ranges of a partition's key hashes, all of one size. At depth 0 they are leaves of its hash tree, and each further
/// level divides a part into sixteenths.
/// </summary>
/// <param name="Numbers">Ascending. A number is the 8 + 4 * depth bits of the hashes that follow the partition.</param>
internal sealed record TreeParts(int Depth, int[] Numbers)
{
    public const int BitsPerLevel = 4;
    public const int Sixteenths = 1 << BitsPerLevel;

    /// <summary>The last level whose numbers fit an <see cref="int"/>.</summary>
    public const int MaxDepth = 5;

    /// <summary>The most in one request. The hashes of their sixteenths fit the smallest frame of remoting.</summary>
    public const int MaxCount = 256;

    /// <summary>How many parts a partition has at this depth.</summary>
    public static int CountAt(int depth) => EntryStamp.Buckets << (BitsPerLevel * depth);

    /// <summary>How many low bits of their hashes the keys of one part may differ in.</summary>
    public static int BitsAt(int depth) => 48 - (BitsPerLevel * depth);

    /// <summary>The leaves that contain the parts, ascending.</summary>
    public int[] Buckets() => [.. Numbers.Select(number => number >> (BitsPerLevel * Depth)).Distinct()];

    /// <summary>The position of the key's part in <see cref="Numbers"/>; negative if it is in none.</summary>
    public int IndexOf(Key key) =>
        Array.BinarySearch(Numbers, (int)((key.Hash >> BitsAt(Depth)) % (ulong)CountAt(Depth)));

    /// <summary>The position of the key's sixteenth among those of all the parts. It must be in one of them.</summary>
    public int SixteenthOf(Key key) =>
        (IndexOf(key) * Sixteenths) + (int)((key.Hash >> BitsAt(Depth + 1)) % Sixteenths);

    /// <param name="positions">Ascending, as from <see cref="SixteenthOf"/>.</param>
    public TreeParts Below(IEnumerable<int> positions) => new(
        Depth + 1, [.. positions.Select(at => (Numbers[at / Sixteenths] * Sixteenths) + (at % Sixteenths))]);
}
