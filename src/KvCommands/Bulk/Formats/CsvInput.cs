using CsvHelper;

namespace KvCommands.Bulk.Formats;

/// <summary>Reads CSV with a header.</summary>
internal sealed class CsvInput(InputText text, Action<string> note)
{
    /// <summary>As many as a spreadsheet has.</summary>
    private const int MaxCells = 16_384;

    private bool _hasNotedSpace;

    /// <exception cref="InvalidDataException">There is no header, or the start of the next row is unknown.</exception>
    public IEnumerable<Item> Rows()
    {
        var header = ReadHeader();
        var quoting = new CsvQuoting(header.Delimiter);
        foreach (var (location, lines, row, raw) in RowsBelow(header))
        {
            if (quoting.HasBackslashes(raw))
                throw new InvalidDataException($"{location}: {CsvQuoting.Backslashes}");
            if (quoting.ProblemIn(raw) is { } problem)
                yield return StrayQuote(location, lines, problem);
            else if (!row.All(string.IsNullOrWhiteSpace) && !header.IsRepeatedIn(row))
                yield return Item.Parse(location, () => Parse(header, location, row, raw));
        }
    }

    /// <summary>Reads the input in place of <see cref="Rows"/>, up to any flaw that would end those.</summary>
    /// <param name="isCutOff">The input is only a start, so its last row tells nothing.</param>
    /// <returns>The first row that <see cref="CsvQuoting.HasBackslashes"/>; null if there is none.</returns>
    public Location? FindBackslashes(bool isCutOff)
    {
        try
        {
            var header = ReadHeader();
            var quoting = new CsvQuoting(header.Delimiter);
            return RowsBelow(header).SkipLast(isCutOff ? 1 : 0).Where(row => quoting.HasBackslashes(row.Raw))
                .Select(Location? (row) => row.Location).FirstOrDefault();
        }
        catch (InvalidDataException)
        {
            // The import reports it when its turn comes, after the rows before it.
            return null;
        }
    }

    private IEnumerable<(Location Location, int Lines, string[] Cells, string Raw)> RowsBelow(CsvHeader header)
    {
        using var reader = CsvReader.Create(
            text, CsvHeader.OptionsFor(header.Delimiter) with { MaxRecordSize = text.MaxRecordSize }, leaveOpen: true);
        for (long line = header.Line; ReadRow(reader, new(line)) is var (row, raw);)
        {
            var lines = LinesIn(raw);
            // The reader begins at the header, since it would drop a U+FEFF that begins the first key.
            if (line == header.Line)
                RequireOneLine(new(line), lines);
            else
                yield return (new(line), lines, row, raw);
            line += lines;
        }
    }

    /// <returns>Null at the end.</returns>
    private (string[] Cells, string Raw)? ReadRow(CsvReader reader, Location location)
    {
        try
        {
            if (!reader.Read())
                return null;
        }
        catch (CsvFormatException e)
        {
            throw new InvalidDataException($"{location}: A quote may never be closed. {text.TooLong}", e);
        }

        return reader.Current.FieldCount <= MaxCells
            ? (reader.Current.ToArray(), Encoding.UTF8.GetString(reader.RawRecord))
            : throw new InvalidDataException($"{location}: It has more than {MaxCells:N0} cells.");
    }

    private Item Parse(CsvHeader header, Location location, string[] row, string raw)
    {
        text.CheckDecoded(raw);
        if (header.Resembles(row))
            note($"{location} looks like the header again, but is imported as an entry.");
        var item = header.Parse(location, row);
        if (!_hasNotedSpace && header.SpacedCell(row, raw) is { } cell)
        {
            _hasNotedSpace = true;
            note($"{location}: The space after '{header.Delimiter}' is a part of {Cells.Quote(cell)}, as in any later "
                + "line. Remove such spaces, or put the cell in double quotes if they belong to the data.");
        }

        return item;
    }

    private CsvHeader ReadHeader()
    {
        var header = CsvHeader.Find(text.Head) ?? throw new InvalidDataException(
            $"None of the first {CsvHeader.LastLine} lines is a CSV header with the columns key and value; the input "
            + $"begins with {Cells.Quote(text.Head.Trim().Split('\r', '\n')[0])}. If that line names the "
            + "columns, rename two of them to key and value. If it is an entry, add the line key,value above it. If "
            + "the input comes from etcdctl, run that with -w json. Otherwise name the format with --format.");
        header.Check();
        for (var number = 1; number < header.Line; number++)
        {
            var line = text.NextLine(out _) ?? "";
            if (line.Any(char.IsLetterOrDigit))
                note($"{new Location(number)} is above the header, and is ignored: {Cells.Quote(line)}");
        }

        foreach (var column in header.Ignored)
            note($"The column {Cells.Quote(column)} is ignored.");
        return header;
    }

    /// <summary>Only the columns of the header's first line are known.</summary>
    private static void RequireOneLine(Location header, int lines)
    {
        if (lines > 1)
        {
            throw new InvalidDataException(
                $"{header}: A quoted cell of the header runs over {lines:N0} lines. Put the header on one line.");
        }
    }

    /// <summary>A quote that has swallowed other lines cannot be skipped: they would be lost with it.</summary>
    private static Item StrayQuote(Location location, int lines, string problem) =>
        lines == 1 ? Item.Bad(location, problem) : throw new InvalidDataException($"{location}: {problem}");

    /// <param name="raw">Without its final line break, unless an open quote has swallowed the input's last one.</param>
    private static int LinesIn(ReadOnlySpan<char> raw)
    {
        raw = raw.TrimEnd("\r\n");
        return 1 + raw.Count('\n') + raw.Count('\r') - raw.Count("\r\n");
    }
}
