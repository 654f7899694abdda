using KvNode.Storage.Scrub;

namespace KvNode.Storage.Rocks;

/// <summary>Encodes the key ranges in which a state has lost rows: one line per range, with bounds in hex.</summary>
internal static class LostRanges
{
    private const string Open = "-";

    public static string Write(IEnumerable<DamagedRange> ranges) =>
        string.Join('\n', ranges.Select(range => $"{End(range.From)} {End(range.To)}"));

    public static IReadOnlyList<DamagedRange> Read(string text) =>
    [
        .. text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' '))
            .Select(ends => new DamagedRange(End(ends[0]), End(ends[1]))),
    ];

    private static string End(Key? key) => key is null ? Open : Convert.ToHexStringLower(key.Utf8.Span);

    private static Key? End(string text) => text == Open ? null : Key.FromUtf8(Convert.FromHexString(text));
}
