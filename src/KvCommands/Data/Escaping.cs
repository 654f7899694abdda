using System.Buffers;

namespace KvCommands.Data;

/// <summary>Writes out the characters that would steer a terminal, reorder its text or break a line.</summary>
internal static class Escaping
{
    /// <summary>C0, DEL and C1; the line and paragraph separators; Unicode's Bidi_Control.</summary>
    private static readonly string ControlCharacters = Between('\0', '\x1F') + Between('\x7F', '\x9F')
        + "\u2028\u2029"
        + "\u061C\u200E\u200F" + Between('\u202A', '\u202E') + Between('\u2066', '\u2069');

    private static readonly SearchValues<char> Controls = SearchValues.Create(ControlCharacters);
    private static readonly SearchValues<char> Specials = SearchValues.Create(ControlCharacters + '\\');

    /// <summary>One field of a line. Backslashes are doubled, so that no two inputs look the same.</summary>
    public static string Field(ReadOnlySpan<byte> bytes) => Escape(bytes, kept: "");

    public static string Field(string text) => Field(Encoding.UTF8.GetBytes(text));

    /// <summary>A value for people to read, with its own lines, tabs and backslashes.</summary>
    public static string Page(ReadOnlySpan<byte> bytes) => Escape(bytes, kept: "\\\n\t");

    /// <summary>One line that may quote a server or an argument.</summary>
    public static string Message(string text) => Escape(Encoding.UTF8.GetBytes(text), kept: "\\");

    /// <summary>The same JSON. It must not be indented, so that such characters occur only in its strings.</summary>
    public static string Json(string json) =>
        json.ContainsAny(Controls) ? Append(new(json.Length), json, Controls, Unicode).ToString() : json;

    private static string Escape(ReadOnlySpan<byte> bytes, string kept)
    {
        var text = new StringBuilder(bytes.Length);
        var characters = new char[bytes.Length];
        Func<char, string> escape = character => kept.Contains(character) ? $"{character}" : EscapeOf(character);
        while (true)
        {
            System.Text.Unicode.Utf8.ToUtf16(
                bytes, characters, out var read, out var written, replaceInvalidSequences: false);
            Append(text, characters.AsSpan(0, written), Specials, escape);
            if (read == bytes.Length)
                return text.ToString();
            text.Append(Hex(bytes[read]));
            bytes = bytes[(read + 1)..];
        }
    }

    private static StringBuilder Append(
        StringBuilder text, ReadOnlySpan<char> rest, SearchValues<char> escaped, Func<char, string> escape)
    {
        for (; rest.IndexOfAny(escaped) is >= 0 and var at; rest = rest[(at + 1)..])
            text.Append(rest[..at]).Append(escape(rest[at]));
        return text.Append(rest);
    }

    private static string Between(char first, char last) =>
        string.Concat(Enumerable.Range(first, last - first + 1).Select(code => (char)code));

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

    private static string Unicode(char code) => @"\u" + ((int)code).ToString("x4", CultureInfo.InvariantCulture);
}
