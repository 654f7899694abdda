using ConsoleTables;

namespace KvBench;

internal static class Markdown
{
    /// <summary>By default the library wraps long cells, which would split a Markdown row in two.</summary>
    public static ConsoleTable Table(params string[] columns) => new(columns) { MaxWidth = int.MaxValue };
}
