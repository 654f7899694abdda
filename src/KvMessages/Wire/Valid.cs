using System.Text.Unicode;

namespace KvMessages.Wire;

/// <summary>Checks the rules for fields that kv.proto cannot express.</summary>
internal static class Valid
{
    public static Key Key(ReadOnlySpan<byte> utf8)
    {
        if (!KvMessages.Key.HasValidLength(utf8))
            throw new SerializationException($"a key needs 1 to {KvMessages.Key.MaxBytes} bytes, not {utf8.Length}");
        return utf8[0] == HiddenKeys.Marker || Utf8.IsValid(utf8)
            ? KvMessages.Key.FromUtf8(utf8)
            : throw new SerializationException("a key is not valid UTF-8");
    }

    public static Version Version(ulong value) =>
        value > 0 ? new Version(value) : throw new SerializationException("a reply's version is missing or 0");

    public static Version Ballot(ulong value) =>
        value > 0 ? new Version(value) : throw new SerializationException("a ballot is missing or 0");

    /// <summary>If the field occurs more than once, the last entry counts.</summary>
    public static Entry Entry(List<Entry> entries, string message) =>
        entries is [.., var last] ? last : throw new SerializationException($"a {message} has no entry");

    public static string Node(string node) =>
        node.Length > 0 ? node : throw new SerializationException("a peer's message names no node");

    /// <summary>A time of a monotonic clock. The bound leaves room to compute with it.</summary>
    public static TimeSpan Clock(long milliseconds) => milliseconds is > -(1L << 46) and < 1L << 46
        ? TimeSpan.FromMilliseconds(milliseconds)
        : throw new SerializationException($"a clock shows {milliseconds} ms");

    public static int Limit(uint limit) =>
        limit is > 0 and <= int.MaxValue ? (int)limit : throw new SerializationException($"a page's limit is {limit}");
}
