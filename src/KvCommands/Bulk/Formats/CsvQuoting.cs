using System.Text.RegularExpressions;

namespace KvCommands.Bulk.Formats;

/// <summary>
/// Judges the quotes of a row. CsvHelper names only a row's first flaw, which may be a harmless one: a quote inside a
/// cell, as in 5" or {"a":1}, is only a character.
/// </summary>
internal sealed class CsvQuoting
{
    public const string EscapedQuote = "\\\"";

    /// <summary>No row of such an input can be trusted, since it doubles its backslashes too.</summary>
    public const string Backslashes =
        $"It has {EscapedQuote} for a quote, as Cassandra writes CSV, so the values would keep their backslashes. "
        + "Write the file again with doubled quotes; in cqlsh, use COPY TO with ESCAPE='\"'. If the backslashes belong "
        + "to the data, put the cell in double quotes, and double each quote inside it.";

    private readonly string _delimiter;
    private readonly Regex _valid;
    private readonly Regex _standard;
    private readonly Regex _spaced;
    private readonly Regex _escapedInBareCell;
    private readonly Regex _validIfEscaped;

    public CsvQuoting(string delimiter)
    {
        var cell = $"""("([^"]|"")*"| *([^ "{delimiter}][^{delimiter}]*)?)""";
        var start = $@"\A({cell}[{delimiter}])*";
        var plain = $"""[^"{delimiter}]*""";
        _delimiter = delimiter;
        _valid = new($@"{start}{cell}\z", RegexOptions.NonBacktracking);
        var standard = $"""("([^"]|"")*"|{plain})""";
        _standard = new($@"\A({standard}[{delimiter}])*{standard}\z", RegexOptions.NonBacktracking);
        _spaced = new($"""{start} +["]""", RegexOptions.NonBacktracking);
        _escapedInBareCell = new($"""{start}({plain}\\")+{plain}([{delimiter}]|\z)""", RegexOptions.NonBacktracking);
        var escaped = $"""("([^"\\]|\\.)*"|([^"\\{delimiter}]|\\.)*)""";
        _validIfEscaped = new(
            $@"\A({escaped}[{delimiter}])*{escaped}(\z|\r|\n)", RegexOptions.NonBacktracking | RegexOptions.Singleline);
    }

    /// <summary>
    /// Whether a backslash stands before every quote of a cell without quotes around it, or the row breaks RFC 4180
    /// but is valid if backslashes escape. So JSON with an escaped quote passes, and so does "C:\".
    /// </summary>
    public bool HasBackslashes(string raw) => raw.Contains(EscapedQuote, StringComparison.Ordinal)
        && (_escapedInBareCell.IsMatch(raw) || (!_standard.IsMatch(raw) && _validIfEscaped.IsMatch(raw)));

    public string? ProblemIn(string raw) =>
        !raw.Contains('"') || _valid.IsMatch(raw) ? null
        : _spaced.IsMatch(raw)
            ? $"There is a space outside a cell's quotes. Remove the space after each '{_delimiter}' between cells."
            : "A quote is not closed, or there is text outside a cell's quotes. "
                + "Put the whole cell in double quotes, and double each quote inside it.";
}
