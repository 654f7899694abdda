using System.Globalization;
using KvNode.Storage;
using KvNode.Storage.Sqlite;
using KvNode.Storage.Tables;

namespace KvNode.Migration;

/// <summary>
/// Reads <c>entries.db</c>, the entry table of a format 2 folder. It has one row per key; rows are numbered
/// consecutively and never deleted.
/// </summary>
internal sealed class Format2Table : IDisposable
{
    public const string Cure =
        $"Start the release that wrote the data, or restore a backup of the data folder. {Remedies.Refill}";

    private const long Cache = 8 << 20;
    private const string KnownFormat = "1";

    private readonly SqliteFile _file;

    /// <summary>The SQL expression for a row's number; 0 for the oldest tables, which have no rowid.</summary>
    private readonly string _number = "0";

    private readonly string _order = "key";

    /// <param name="path">A missing or empty file counts as a table without rows.</param>
    /// <param name="checkBelow">A file up to this size, in bytes, also gets an integrity check.</param>
    /// <exception cref="EntryTableException">The file is damaged, or is not an entry table.</exception>
    public Format2Table(string path, long checkBelow)
    {
        _file = new SqliteFile(path, Cache);
        try
        {
            IsEmpty = _file.Text("SELECT count(*) FROM sqlite_master") == "0";
            if (IsEmpty)
                return;
            if (Meta("format") is var format and not KnownFormat)
                throw new EntryTableException($"{path} has format '{format}', expected {KnownFormat}. {Cure}");
            if (new FileInfo(path).Length <= checkBelow
                && _file.Text("PRAGMA integrity_check(1)") is var finding and not "ok")
            {
                throw new TableDamagedException($"{path} is damaged ({finding?.ReplaceLineEndings(" ")}). {Cure}");
            }

            Id = Meta("id");
            Flushes = Meta("syncs");
            Marks = ReadMarks();
            if (_file.Text("SELECT sql LIKE '%WITHOUT ROWID%' FROM sqlite_master WHERE name = 'entry'") == "0")
                _number = _order = "rowid";
            Rows = long.Parse(
                _file.Text($"SELECT ifnull(max({_number}), 0) FROM entry")!, CultureInfo.InvariantCulture);
        }
        catch
        {
            _file.Dispose();
            throw;
        }
    }

    public string Id { get; } = "";

    /// <summary>A number that grows with every flush.</summary>
    public string Flushes { get; } = "";

    /// <summary>The table's position in each partition's journal.</summary>
    public IReadOnlyList<FlushMark> Marks { get; } = [];

    /// <summary>The number of rows; 0 if the table does not number them.</summary>
    public long Rows { get; }

    private bool IsEmpty { get; }

    /// <summary>Reads the rows in order, starting at the given row number.</summary>
    /// <exception cref="EntryTableException">A row is damaged, or was lost.</exception>
    public IEnumerable<(long Number, Entry Entry)> Read(long from)
    {
        if (IsEmpty)
            yield break;
        using var rows = _file.Prepare(
            $"""
            SELECT key, version, stored, checksum, {_number} FROM entry WHERE {_number} >= ?1 ORDER BY {_order}
            """);
        rows.Bind(1, from);
        var last = from;
        while (rows.Step())
        {
            var number = rows.Int64(4);
            if (number > last + 1)
                throw new TableDamagedException($"{_file.Path} is damaged: its row {last + 1} is missing. {Cure}");
            last = number;
            yield return (number, ReadEntry(rows));
        }
    }

    public void Dispose() => _file.Dispose();

    private Entry ReadEntry(SqliteQuery row)
    {
        try
        {
            var key = EntryRow.ReadKey(_file.Path, row.IsBlob(0) ? row.Blob(0) : []);
            return EntryRow.Read(_file.Path, key, row.Int64(1), row.Blob(2), row.Int64(3));
        }
        catch (EntryDamagedException e)
        {
            throw new TableDamagedException($"{e.Message}. The key itself may be damaged. {Cure}");
        }
    }

    private List<FlushMark> ReadMarks()
    {
        var checkpoints = new List<FlushMark>();
        using var rows = _file.Prepare("SELECT partition, sequence_nr, ceiling, checksum FROM mark");
        while (rows.Step())
        {
            var checkpoint = new FlushMark((int)rows.Int64(0), rows.Int64(1), new Version((ulong)rows.Int64(2)));
            checkpoints.Add(checkpoint.Checksum == rows.Int64(3)
                ? checkpoint
                : throw new TableDamagedException(
                    $"{_file.Path}: the checkpoint of partition {checkpoint.Partition} is damaged. {Cure}"));
        }

        return checkpoints;
    }

    private string Meta(string name) => _file.Text($"SELECT value FROM meta WHERE name = '{name}'")
        ?? throw new TableDamagedException($"{_file.Path} is damaged: '{name}' is missing. {Cure}");
}
