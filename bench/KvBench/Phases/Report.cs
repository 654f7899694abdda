using System.Diagnostics;

namespace KvBench.Phases;

/// <summary>The tables and notes of a long run. Each figure is printed and saved as soon as it is known.</summary>
internal sealed class Report
{
    private readonly Lock _lock = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly List<Cell> _cells = [];
    private readonly List<string> _notes = [];

    public Report(string benchmark)
    {
        var folder = Repository.PathOf($"artifacts/bench/{benchmark}-{DateTime.Now:yyyyMMdd-HHmmss}");
        Folder = Directory.CreateDirectory(folder).FullName;
        Say($"the results and the nodes' logs go to {Folder}");
    }

    /// <summary>Has <c>results.md</c>, and whatever else is kept of this run.</summary>
    public string Folder { get; }

    /// <summary>Prints a line that is not kept.</summary>
    public void Say(string line) => Console.WriteLine($"[{_clock.Elapsed:hh\\:mm\\:ss}] {line}");

    /// <param name="table">The heading of its first column.</param>
    public void Set(string table, string row, string column, string text) =>
        Keep($"{row}, {column}: {text}", () => _cells.Add(new Cell(table, row, column, text)));

    public void Note(string note) => Keep(note, () => _notes.Add(note));

    /// <summary>Notes the commonest reasons for which requests have failed, if any have.</summary>
    public void NoteFailures(string subject, IEnumerable<KeyValuePair<string, int>> failures)
    {
        foreach (var (reason, count) in failures.OrderByDescending(failure => failure.Value).Take(3))
            Note($"{subject}: {count:N0} failed: {reason}");
    }

    public string ToMarkdown()
    {
        lock (_lock)
        {
            var tables = _cells.GroupBy(cell => cell.Table).Select(Table);
            return string.Join('\n', tables.Concat(_notes.Select(note => $"- {note}"))) + "\n";
        }
    }

    /// <summary>A full disk does not end the run: the figures are still printed.</summary>
    public void Save(string file, string text)
    {
        try
        {
            File.WriteAllText(Path.Combine(Folder, file), text);
        }
        catch (IOException error)
        {
            Say($"{file} cannot be saved: {error.Message}");
        }
    }

    private static string Table(IGrouping<string, Cell> cells)
    {
        var columns = cells.Select(cell => cell.Column).Distinct().ToList();
        var table = Markdown.Table([cells.Key, .. columns]);
        foreach (var row in cells.GroupBy(cell => cell.Row))
        {
            var texts = columns.Select(column => row.LastOrDefault(cell => cell.Column == column)?.Text ?? "");
            table.AddRow([row.Key, .. texts]);
        }

        return table.ToMarkDownString();
    }

    private void Keep(string line, Action add)
    {
        lock (_lock)
        {
            Say(line);
            add();
            Save("results.md", ToMarkdown());
        }
    }

    private sealed record Cell(string Table, string Row, string Column, string Text);
}
