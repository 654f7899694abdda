using System.Security.Cryptography;

namespace KvCommands.Snapshots.Layout;

/// <summary>One compressed file of JSON Lines, with at least one entry.</summary>
/// <param name="Size">Of the compressed file, in bytes.</param>
/// <param name="Sha256">Of the compressed file, as <c>sha256sum</c> prints it.</param>
internal sealed record SnapshotPart(
    string Name, string FirstKey, string LastKey, long Entries, long Size, string Sha256)
{
    /// <summary>A part ends with the block of lines that reaches this many bytes, before compression.</summary>
    public const int FullLength = 16 << 20;

    /// <summary>How many parts a command works on at once, and so holds in memory.</summary>
    public const int AtOnce = 2;

    /// <inheritdoc cref="Compare"/>
    public static Comparer<string> KeyOrder { get; } = Comparer<string>.Create(Compare);

    public static string ChecksumOf(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    /// <summary>The ring sorts by UTF-8, which differs from the order of .NET's strings beyond U+FFFF.</summary>
    public static int Compare(string key, string other)
    {
        var common = key.AsSpan().CommonPrefixLength(other);
        return common == key.Length || common == other.Length
            ? key.Length - other.Length
            : Rank(key[common]) - Rank(other[common]);

        static int Rank(char unit) => char.IsSurrogate(unit) ? unit + 0x10000 : unit;
    }

    public static bool Precedes(string key, string other) => Compare(key, other) < 0;

    public bool MayHold(string prefix) => FirstKey.StartsWith(prefix, StringComparison.Ordinal)
        || (Precedes(FirstKey, prefix) && !Precedes(LastKey, prefix));

    public bool HoldsOnly(string prefix) =>
        FirstKey.StartsWith(prefix, StringComparison.Ordinal) && LastKey.StartsWith(prefix, StringComparison.Ordinal);

    /// <param name="found">The size of the file; null if there is none.</param>
    /// <returns>What is wrong, to follow the file's name; null if nothing.</returns>
    public string? FaultOfSize(long? found) => found switch
    {
        null => "is missing.",
        _ when found < Size => $"is cut off: it has {found:N0} of {Size:N0} bytes.",
        _ when found > Size => $"is too long: it has {found:N0} bytes instead of {Size:N0}.",
        _ => null,
    };
}
