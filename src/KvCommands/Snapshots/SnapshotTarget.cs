using KvCommands.Bulk.Export;

namespace KvCommands.Snapshots;

/// <summary>
/// Cuts an export into parts. Each is compressed in memory, so no temporary file is needed, and is stored while the
/// next one is listed and compressed.
/// </summary>
internal sealed class SnapshotTarget : IExportTarget
{
    private readonly Action<string, ArraySegment<byte>> _write;
    private readonly int _partLength;
    private readonly List<SnapshotPart> _parts = [];
    private readonly PartWorkers<SnapshotPart> _workers;

    /// <summary>Used in turn. The workers return only when the next one is free.</summary>
    private readonly PartBuffer?[] _buffers;

    private Task _lastWrite = Task.CompletedTask;
    private ExportState _reached;
    private IReadOnlyList<string> _leftOut = [];
    private OpenPart? _open;
    private int _begun;
    private int _longestLine;

    /// <param name="write">Stores a file. Is called for one part at a time, and never after it has failed.</param>
    /// <param name="partLength">The bytes of lines after which a part ends.</param>
    public SnapshotTarget(Action<string, ArraySegment<byte>> write, string prefix, int partLength, int partsAtOnce)
    {
        _write = write;
        _partLength = partLength;
        _workers = new(partsAtOnce, _parts.Add);
        _buffers = new PartBuffer?[partsAtOnce];
        Start = new(prefix, FileFormat.Jsonl);
        _reached = Start;
    }

    public ExportState Start { get; }

    public bool IsTerminal => false;

    /// <summary>The save itself says what is left, since it may still remove the parts.</summary>
    public string? Aftermath => null;

    public void Write(ReadOnlySpan<byte> lines, ExportState reached)
    {
        _leftOut = reached.LeftOut;
        if (lines.IsEmpty)
            return;
        _open ??= BeginPart(FirstKeyOf(lines));
        _open.Lines.Write(lines);
        _reached = reached;
        foreach (var line in lines.Split((byte)'\n'))
            _longestLine = Math.Max(_longestLine, lines[line].Length);
        if (reached.Length - _open.Before.Length >= _partLength)
            EndPart();
    }

    public void Complete()
    {
        EndPart();
        _workers.Finish();
    }

    public SnapshotManifest Describe(string? ring, DateTimeOffset start, DateTimeOffset end) => new()
    {
        Ring = ring,
        Prefix = Start.Prefix,
        StartedAt = start,
        EndedAt = end,
        LeftOut = _leftOut,
        HighestVersion = _reached.HighestVersion.ToString(),
        LongestLine = _longestLine,
        Entries = _reached.Entries,
        Parts = _parts,
    };

    public void Dispose()
    {
        _workers.Dispose();
        foreach (var buffer in _buffers)
            buffer?.Dispose();
    }

    private static string FirstKeyOf(ReadOnlySpan<byte> lines)
    {
        var reader = new Utf8JsonReader(lines);
        using var line = JsonDocument.ParseValue(ref reader);
        return line.RootElement.GetProperty("key").GetString()!;
    }

    private OpenPart BeginPart(string firstKey)
    {
        _begun++;
        // The last block of lines goes beyond the part's length.
        var buffer = _buffers[_begun % _buffers.Length] ??= new(_partLength + (_partLength / 8));
        return new(SnapshotNames.Part(_begun), buffer, firstKey, _reached);
    }

    private void EndPart()
    {
        if (_open is not { } part)
            return;
        _open = null;
        var reached = _reached;
        var previous = _lastWrite;
        _lastWrite = _workers.Start(() => Store(part, reached, previous));
    }

    private SnapshotPart Store(OpenPart part, ExportState reached, Task previous)
    {
        var content = part.Lines.Pack();
        var checksum = SnapshotPart.ChecksumOf(content);
        previous.GetAwaiter().GetResult();
        _write(part.Name, content);
        var entries = reached.Entries - part.Before.Entries;
        return new(part.Name, part.FirstKey, reached.After!, entries, content.Count, checksum);
    }

    private sealed record OpenPart(string Name, PartBuffer Lines, string FirstKey, ExportState Before);
}
