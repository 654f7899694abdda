using System.Text;

namespace KvMessages;

/// <summary>
/// Groups a listing's keys into folders. A key's folder is its text up to and including the first delimiter after the
/// listing's prefix, so a folder's keys are adjacent.
/// </summary>
/// <param name="PrefixLength">In bytes.</param>
internal sealed record FolderRule(int PrefixLength, Key Delimiter)
{
    /// <summary>The highest code points of four, three, two and one byte.</summary>
    private static readonly Rune[] Highest = [new(0x10FFFF), new(0xFFFF), new(0x7FF), new(0x7F)];

    /// <summary>The greatest key that the folder can hold.</summary>
    public static Key LastIn(Key folder)
    {
        Span<byte> last = stackalloc byte[Key.MaxBytes];
        folder.Utf8.Span.CopyTo(last);
        var length = folder.Utf8.Length;
        foreach (var rune in Highest)
        {
            while (rune.TryEncodeToUtf8(last[length..], out var written))
                length += written;
        }

        return Key.FromUtf8(last);
    }

    /// <returns>Null for a key that is in no folder.</returns>
    public Key? FolderOf(Key key)
    {
        var utf8 = key.Utf8.Span;
        var index = utf8.Length > PrefixLength ? utf8[PrefixLength..].IndexOf(Delimiter.Utf8.Span) : -1;
        return index < 0 ? null : Key.FromUtf8(utf8[..(PrefixLength + index + Delimiter.Utf8.Length)]);
    }

    /// <summary>The key after which a listing goes on. A folder's name stands for all its keys.</summary>
    public Key Behind(Key after) => after.Equals(FolderOf(after)) ? LastIn(after) : after;
}
