using System.Buffers;
using System.IO.Pipelines;

namespace KvCommands.Bulk.Formats;

internal static class InputEncoding
{
    /// <summary>The mark of UTF-32 begins with that of UTF-16, so it comes first.</summary>
    private static readonly string[] Marked = ["utf-32", "utf-32BE", "utf-16", "utf-16BE", "utf-8"];

    /// <summary>The one that <see cref="StreamReader"/> would choose does not tell of bad bytes.</summary>
    /// <returns>Null without a byte-order mark. Nothing is consumed.</returns>
    public static Encoding? ByMark(PipeReader input)
    {
        var read = input.ReadAtLeastAsync(4).AsTask().GetAwaiter().GetResult().Buffer;
        var start = read.Slice(0, Math.Min(read.Length, 4)).ToArray();
        input.AdvanceTo(read.Start);
        return Marked.Select(Named).FirstOrDefault(encoding => start.AsSpan().StartsWith(encoding.Preamble));
    }

    /// <exception cref="ArgumentException">There is no such encoding.</exception>
    public static Encoding Named(string name)
    {
        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new ArgumentException(
                $"There is no encoding {Cells.Quote(name)}. Examples are utf-8, windows-1252 and shift_jis.", e);
        }
    }
}
