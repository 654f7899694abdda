namespace KvPlatform.Text;

/// <summary>Formats rows as text with aligned columns.</summary>
internal static class TextTable
{
    private const int Gap = 2;

    /// <param name="rows">Each as long as the header.</param>
    public static string Of(IReadOnlyList<string> header, IEnumerable<IReadOnlyList<string>> rows)
    {
        List<IReadOnlyList<string>> lines = [header, .. rows];
        var widths = header.Select((_, column) => lines.Max(line => line[column].Length) + Gap).ToArray();
        var text = new StringBuilder();
        foreach (var line in lines)
        {
            var padded = string.Concat(line.Select((cell, column) => cell.PadRight(widths[column])));
            text.Append(padded.TrimEnd()).Append('\n');
        }

        return text.ToString().TrimEnd('\n');
    }
}
