using System.Text.RegularExpressions;

namespace KvManual.Tests;

/// <summary>The blocks of a generated page.</summary>
internal static class Markdown
{
    public static string Join(IEnumerable<string> blocks) => string.Join("\n\n", blocks);

    public static string Code(string text) => $"`{text}`";

    /// <summary>Escapes what would become emphasis, HTML or a formula, and sets options as code.</summary>
    public static string Text(string plain) => Regex.Replace(
        plain, @"`[^`]*`|(?<![\w-])--[a-z][a-z0-9-]*|[\\*<$]", found => found.Value[0] switch
        {
            '`' => found.Value,
            '-' => Code(found.Value),
            _ => $"\\{found.Value}",
        });

    public static string Table(string[] columns, IEnumerable<string[]> rows)
    {
        string[] lines = [Row(columns), $"|{string.Concat(columns.Select(_ => "---|"))}", .. rows.Select(Row)];
        return string.Join('\n', lines);
    }

    private static string Row(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|")))} |";
}
