using System.Globalization;
using System.Text.RegularExpressions;

namespace KvBench.Phases;

/// <summary>Copies what nodes say to a file for each, across their restarts, and hands it out phase by phase.</summary>
internal sealed partial class NodeLogs(Report report, string prefix)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Node, (ChildProcess Process, int Read)> _followed = [];
    private readonly List<LogLine> _lines = [];
    private int _taken;

    /// <summary>Call it after each launch.</summary>
    public void Follow(Node node)
    {
        lock (_lock)
        {
            Collect();
            _followed[node] = (node.Process, 0);
        }
    }

    public bool Follows(Node node)
    {
        lock (_lock)
            return _followed.ContainsKey(node);
    }

    /// <summary>The lines since the last <see cref="Take"/>.</summary>
    public List<LogLine> Peek()
    {
        lock (_lock)
        {
            Collect();
            return _lines[_taken..];
        }
    }

    /// <summary>The same, and saves the files.</summary>
    public List<LogLine> Take()
    {
        lock (_lock)
        {
            var lines = Peek();
            _taken = _lines.Count;
            foreach (var log in _lines.GroupBy(line => line.Node, line => line.Text + "\n"))
                report.Save($"{prefix}{log.Key.Name}.log", string.Concat(log));
            return lines;
        }
    }

    /// <summary>Notes each kind of warning and error among some lines, with its first example.</summary>
    /// <returns>How many there are.</returns>
    public int NoteWarnings(string phase, IEnumerable<LogLine> lines)
    {
        var kinds = lines.ToLookup(line => Warning().Match(line.Text).Value).Where(kind => kind.Key != "").ToList();
        foreach (var kind in kinds)
        {
            var (node, text) = kind.First();
            report.Note($"{phase}: {kind.Count():N0} logged like {node.Name}'s `{text[..Math.Min(text.Length, 300)]}`");
        }

        return kinds.Sum(kind => kind.Count());
    }

    private void Collect()
    {
        foreach (var (node, (process, read)) in _followed.ToList())
        {
            var output = process.Output;
            var texts = output[read..].Split('\n', StringSplitOptions.RemoveEmptyEntries);
            _lines.AddRange(texts.Select(text => new LogLine(node, text)));
            _followed[node] = (process, output.Length);
        }
    }

    [GeneratedRegex(@"(?<=\dZ )(warning|error) +[^:\s]*|Unhandled exception")]
    private static partial Regex Warning();
}

internal sealed partial record LogLine(Node Node, string Text)
{
    public DateTimeOffset Time => DateTimeOffset.Parse(Timestamp().Match(Text).Value, CultureInfo.InvariantCulture);

    /// <summary>The address of the peer that this line calls down; null for any other line.</summary>
    public string? DownPeer => Down().Match(Text) is { Success: true } down ? down.Groups["peer"].Value : null;

    [GeneratedRegex(@"\d{4}-\d\d-\d\dT[\d:.]+Z")]
    private static partial Regex Timestamp();

    [GeneratedRegex(@"\[2103\]: (?<peer>\S+) is down")]
    private static partial Regex Down();
}
