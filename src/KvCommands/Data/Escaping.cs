using System.Buffers;

namespace KvCommands.Data;

/// <summary>Writes out the characters that would steer a terminal, reorder its text or break a line.</summary>
internal static class Escaping
{
    /// <summary>One field of a line. Backslashes are doubled, so that no two inputs look the same.</summary>
    public static string Field(ReadOnlySpan<byte> bytes) => Escape(bytes, kept: "");

    public static string Field(string text) => Field(Encoding.UTF8.GetBytes(text));

    /// <summary>A value for people to read, with its own lines, tabs and backslashes.</summary>
    public static string Page(ReadOnlySpan<byte> bytes) => Escape(bytes, kept: "\\\n\t");

    /// <summary>One line that may quote a server or an argument.</summary>
    public static string Message(string text) => Escape(Encoding.UTF8.GetBytes(text), kept: "\\");

    /// <summary>The same JSON. It must not be indented, so that such characters occur only in its strings.</summary>
    public static string Json(string json)
    {
        var text = new StringBuilder(json.Length);
        foreach (var character in json)
            _ = IsControl(character) ? text.Append(Unicode(character)) : text.Append(character);
        return text.ToString();
    }

    private static string Escape(ReadOnlySpan<byte> bytes, string kept)
    {
        var text = new StringBuilder(bytes.Length);
        Span<char> characters = stackalloc char[2];
        while (!bytes.IsEmpty)
        {
            var isValid = Rune.DecodeFromUtf8(bytes, out var rune, out var size) == OperationStatus.Done;
            if (!isValid)
                text.Append(Hex(bytes[0]));
            else if ((IsControl(rune.Value) || rune.Value == '\\') && !kept.Contains((char)rune.Value))
                text.Append(EscapeOf((char)rune.Value));
            else
                text.Append(characters[..rune.EncodeToUtf16(characters)]);
            bytes = bytes[(isValid ? size : 1)..];
        }

        return text.ToString();
    }

    /// <summary>C0, DEL and C1; the line and paragraph separators; Unicode's Bidi_Control.</summary>
    private static bool IsControl(int code) => code
        is < 0x20 or (>= 0x7F and <= 0x9F)
        or 0x2028 or 0x2029
        or 0x061C or 0x200E or 0x200F or (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069);

    private static string EscapeOf(char character) => character switch
    {
        '\\' => @"\\",
        '\n' => @"\n",
        '\r' => @"\r",
        '\t' => @"\t",
        < '\x80' => Hex(character),
        _ => Unicode(character),
    };

    private static string Hex(int code) => @"\x" + code.ToString("x2", CultureInfo.InvariantCulture);

    private static string Unicode(int code) => @"\u" + code.ToString("x4", CultureInfo.InvariantCulture);
}
