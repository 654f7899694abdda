using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvNode.Storage.Rocks;
using KvTesting.Platform;
using KvTesting.Postgres;

namespace KvNode.Tests.Storage;

/// <summary>Where a test keeps its tables, each under a name.</summary>
public abstract class TableHome : IDisposable
{
    /// <summary>The table of that name; an empty one at first.</summary>
    public abstract IEntryTable Open(string name);

    public abstract void Dispose();
}

public sealed class RocksTableHome : TableHome
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-table-").FullName;
    private readonly Dictionary<string, IEntryTable> _open = [];

    /// <summary>A state is open once at a time.</summary>
    public override IEntryTable Open(string name)
    {
        if (_open.Remove(name, out var former))
            former.Dispose();
        return _open[name] = RocksTable.Open(new RocksSettings(
            Path.Combine(_folder, name), WriteBuffer: 1 << 20, BlockCache: 1 << 20, CheckBelow: 1 << 20,
            MustExist: false));
    }

    public override void Dispose()
    {
        foreach (var table in _open.Values)
            table.Dispose();
        TestFiles.DeleteFolder(_folder);
    }
}

/// <summary>Schemas of the server that all tests share.</summary>
public sealed class PostgresTableHome : TableHome
{
    private static int _last;

    private readonly int _number = Interlocked.Increment(ref _last);

    public override IEntryTable Open(string name) => PostgresEntryTable.Open(Settings(name));

    public override void Dispose()
    {
        // The server takes them along when it ends.
    }

    internal PostgresTableSettings Settings(string name) =>
        new(PostgresServer.Shared.ConnectionString, $"home{_number}_{name}");
}
