using System.IO.Compression;
using KvCommands.Bulk.Export;

namespace KvCommands.Snapshots;

/// <summary>Cuts an export into parts. Each is compressed in memory, so no temporary file is needed.</summary>
/// <param name="write">Stores a file of the snapshot.</param>
/// <param name="partLength">The bytes of lines after which a part ends.</param>
internal sealed class SnapshotTarget(Action<string, ArraySegment<byte>> write, string prefix, int partLength)
    : IExportTarget
{
    private readonly List<SnapshotPart> _parts = [];
    private readonly MemoryStream _packed = new();
    private ExportState _reached = new(prefix, FileFormat.Jsonl);
    private IReadOnlyList<string> _leftOut = [];
    private OpenPart? _open;
    private int _longestLine;

    public ExportState Start => new(prefix, FileFormat.Jsonl);

    public bool IsTerminal => false;

    /// <summary>That is for the save to say, since it may still remove the parts.</summary>
    public string? Aftermath => null;

    public void Write(ReadOnlySpan<byte> lines, ExportState reached)
    {
        _leftOut = reached.LeftOut;
        if (lines.IsEmpty)
            return;
        _open ??= new(new(_packed, CompressionLevel.Optimal, leaveOpen: true), FirstKeyOf(lines), _reached);
        _open.Lines.Write(lines);
        _reached = reached;
        foreach (var line in lines.Split((byte)'\n'))
            _longestLine = Math.Max(_longestLine, lines[line].Length);
        if (reached.Length - _open.Before.Length >= partLength)
            EndPart();
    }

    public void Complete() => EndPart();

    public SnapshotManifest Describe(string? ring, DateTimeOffset start, DateTimeOffset end) => new()
    {
        Ring = ring,
        Prefix = prefix,
        StartedAt = start,
        EndedAt = end,
        LeftOut = _leftOut,
        HighestVersion = _reached.HighestVersion.ToString(),
        LongestLine = _longestLine,
        Entries = _reached.Entries,
        Parts = _parts,
    };

    public void Dispose() => _open?.Lines.Dispose();

    private static string FirstKeyOf(ReadOnlySpan<byte> lines)
    {
        var reader = new Utf8JsonReader(lines);
        using var line = JsonDocument.ParseValue(ref reader);
        return line.RootElement.GetProperty("key").GetString()!;
    }

    private void EndPart()
    {
        if (_open is not var (lines, firstKey, before))
            return;
        lines.Dispose();
        var name = SnapshotNames.Part(_parts.Count + 1);
        var content = new ArraySegment<byte>(_packed.GetBuffer(), 0, (int)_packed.Length);
        write(name, content);
        var entries = _reached.Entries - before.Entries;
        _parts.Add(new(name, firstKey, _reached.After!, entries, content.Count, SnapshotPart.ChecksumOf(content)));
        _packed.SetLength(0);
        _open = null;
    }

    private sealed record OpenPart(GZipStream Lines, string FirstKey, ExportState Before);
}
