namespace KvCommands.Bulk.Import;

/// <summary>The file or pipe of an import, and what the user has said about it.</summary>
internal sealed class ImportInput(
    Stream source, Encoding? encoding, int maxRecordSize, FileFormat? format, ValueForm? values) : IDisposable
{
    private FileStream? _copy;
    private InputText? _text;

    /// <summary>Other keys are not imported, so they lose nothing.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>An input that shows that it lacks keys gets only a note.</summary>
    public bool AllowsMissingKeys { get; init; }

    public bool AllowsLostExpiry { get; init; }

    public long BytesRead => source.CanSeek ? source.Position : 0;

    /// <summary>Reads the whole input in advance, for <c>--strict</c>. A pipe is kept in a temporary file.</summary>
    /// <exception cref="CommandFailure">Importing it would cause a warning, or stop at a bad line.</exception>
    /// <exception cref="InvalidDataException">The input cannot be understood.</exception>
    public void RequireFlawless()
    {
        var start = source.CanSeek ? source.Position : 0;
        if (!source.CanSeek)
        {
            source.CopyTo(_copy = CreateNamelessFile());
            _copy.Position = 0;
        }

        using var text = new InputText(_copy ?? source, encoding, maxRecordSize);
        foreach (var item in InputFormats.Read(text, format, note => throw Warnings.Refusal(note), values))
        {
            if (item.Problem is not null)
                throw Warnings.Refusal($"{item.Location}: {item.Problem}");
            if (item.Loss is not null && IsImported(item))
                throw Warnings.Refusal($"{item.Location}: The key {Cells.Quote(item.Key)} {item.Loss}.");
        }

        (_copy ?? source).Position = start;
    }

    /// <exception cref="InvalidDataException">Also while it is read: the input cannot be imported.</exception>
    public IEnumerable<Item> Read(Action<string> note)
    {
        var stream = _copy ?? source;
        if (stream.CanSeek)
            RequireDoubledQuotes(stream);
        _text = new(stream, encoding, maxRecordSize);
        if (!stream.CanSeek && IsCsv(_text))
        {
            // Of a pipe, only the start can be checked before the first write.
            using var start = new InputText(new MemoryStream(Encoding.UTF8.GetBytes(_text.Head)), null, maxRecordSize);
            RequireDoubledQuotes(start, isCutOff: !_text.IsAllInHead);
        }

        return InputFormats.Read(_text, format, note, values, AllowsMissingKeys ? note : RefuseMissingKeys)
            .Select(RequireExpiry);
    }

    public void Dispose()
    {
        _text?.Dispose();
        _copy?.Dispose();
    }

    private static void RefuseMissingKeys(string why) =>
        throw new InvalidDataException($"{why} To import only the keys that it has, add --allow-missing-keys.");

    private Item RequireExpiry(Item item) => item.LosesExpiry && !AllowsLostExpiry && IsImported(item)
        ? throw new InvalidDataException(
            $"{item.Location}: The key {Cells.Quote(item.Key)} {item.Loss}. To store such keys for good, add "
            + "--allow-lost-expiry. From a ring, 'akka-kv export' keeps the expiry.")
        : item;

    private bool IsImported(Item item) => item.Key.StartsWith(Prefix, StringComparison.Ordinal);

    private static void RequireDoubledQuotes(InputText csv, bool isCutOff)
    {
        if (new CsvInput(csv, note: _ => { }).FindBackslashes(isCutOff) is { } row)
            throw new InvalidDataException($"{row}: {CsvQuoting.Backslashes}");
    }

    private void RequireDoubledQuotes(Stream file)
    {
        var start = file.Position;
        if (HasEscapedQuote(file))
        {
            file.Position = start;
            using var text = new InputText(file, encoding, maxRecordSize);
            RequireDoubledQuotes(text, isCutOff: false);
        }

        file.Position = start;
    }

    /// <summary>Many times quicker than reading the rows, which few files then need.</summary>
    private bool HasEscapedQuote(Stream file)
    {
        using var text = new InputText(file, encoding, maxRecordSize);
        if (!IsCsv(text))
            return false;
        while (text.NextLine(out _) is { } line)
        {
            if (line.Contains(CsvQuoting.EscapedQuote, StringComparison.Ordinal))
                return true;
        }

        return false;
    }

    private bool IsCsv(InputText text) => (format ?? InputFormats.Detect(text)) == FileFormat.Csv;

    /// <summary>It is deleted while open, so that even a killed process leaves no values behind.</summary>
    private static FileStream CreateNamelessFile()
    {
        try
        {
            var path = Path.GetTempFileName();
            var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
            File.Delete(path);
            return file;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"--strict cannot keep a copy of the pipe in {Path.GetTempPath()}, so import a file. {e.Message}", e);
        }
    }
}
