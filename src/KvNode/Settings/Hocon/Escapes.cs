using System.Globalization;
using System.Text;

namespace KvNode.Settings.Hocon;

/// <summary>Decodes the escape sequences of a quoted string.</summary>
internal static class Escapes
{
    private const int UnicodeDigits = 4;

    /// <exception cref="SettingsException">An escape sequence is invalid.</exception>
    public static string Resolve(ConfigSource source, int start, int end)
    {
        var text = source.Text.AsSpan(0, end);
        var resolved = new StringBuilder(end - start);
        for (var i = start; i < end; i++)
        {
            if (text[i] != '\\')
            {
                resolved.Append(text[i]);
                continue;
            }

            var escape = i++;
            if (text[i] != 'u')
            {
                resolved.Append(Resolve(text[i]) ?? throw source.Fault(
                    escape, $"\\{text[i]} is not a valid escape; write \\\\ for a backslash"));
                continue;
            }

            if (i + UnicodeDigits >= end || !ushort.TryParse(
                text.Slice(i + 1, UnicodeDigits), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture,
                out var code))
                throw source.Fault(escape, "\\u must be followed by four hexadecimal digits");
            resolved.Append((char)code);
            i += UnicodeDigits;
        }

        return resolved.ToString();
    }

    private static char? Resolve(char escaped) => escaped switch
    {
        '"' or '\\' or '/' => escaped,
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'b' => '\b',
        'f' => '\f',
        _ => null,
    };
}
