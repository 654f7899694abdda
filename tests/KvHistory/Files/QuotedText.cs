using System.Text;

namespace KvHistory.Files;

/// <summary>
/// Any text in printable ASCII, in quotes: a quote, a backslash and all else that is not printable is <c>\uXXXX</c>,
/// one for each UTF-16 unit, so that texts that are not valid Unicode stay distinct.
/// </summary>
internal static class QuotedText
{
    public static string Quote(string text)
    {
        var quoted = new StringBuilder(text.Length + 2).Append('"');
        foreach (var unit in text)
        {
            if (unit is < ' ' or > '~' or '"' or '\\')
                quoted.Append(CultureInfo.InvariantCulture, $"\\u{(int)unit:x4}");
            else
                quoted.Append(unit);
        }

        return quoted.Append('"').ToString();
    }
}
