using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvNode.Storage.State;

namespace KvNode.Tests.Storage.Rocks;

public sealed class RocksFlushTests : IDisposable
{
    private const long Memory = 16 << 20;
    private const int Group = 50;

    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_flush_is_due_before_RocksDB_flushes_by_itself_so_it_leaves_one_file_of_entries()
    {
        // Without compression, the file's size shows that it has all rows.
        using var table = RocksTable.Open(
            new RocksSettings(_folder.State, Memory, 1 << 20, CheckBelow: 0, MustExist: false) { Compresses = false });
        var state = new DirectState(table, DirectState.FlushBytesOf(Memory));
        var events = 0;
        while (!state.IsFlushDue)
            Apply(state, ++events);
        // Writes go on until the flush begins.
        Apply(state, ++events);

        state.Flush();

        Assert.InRange(_folder.Rows().Length, events * Group * 1_000, Memory / 2);
    }

    [Fact]
    public void No_flush_succeeds_after_a_failed_sync()
    {
        using var table = new HookedTable(_folder.Open()) { FlushFault = new SyncFailedException("I/O error") };
        var state = new DirectState(table, Memory);
        Assert.Throws<SyncFailedException>(state.Persist);
        table.FlushFault = null;

        Assert.Throws<SyncFailedException>(() => state.Flush());
    }

    private static void Apply(DirectState state, int number) => state.Apply(
        [.. Enumerable.Range(number * Group, Group).Select(row => RocksFolder.Row(row, valueSize: 1_000))], number);
}
