using KvMessages;
using KvNode.Storage;

namespace KvNode.Tests.Storage.Rocks;

public sealed class RocksCompactionsTests : IDisposable
{
    private const int Rows = 20_000;

    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_compaction_that_was_stopped_does_not_disable_later_ones()
    {
        _folder.Fill(Rows);
        using var table = _folder.Open();
        using var stop = new CancellationTokenSource();
        var rounds = 0;
        var compacting = Task.Run(() =>
        {
            for (; !stop.IsCancellationRequested; Interlocked.Increment(ref rounds))
                table.Reclaim(stop.Token);
        });
        await Eventually.Holds(() => Volatile.Read(ref rounds) > 0, "compactions run");
        await stop.CancelAsync();
        await compacting;

        table.Apply([.. RocksFolder.ReadAll(table).Rows.Select(row => Entry.Purge(row.Key, row.Version))], 2);
        table.Reclaim(CancellationToken.None);

        Assert.Equal(new TableSize(0, 0), table.Size);
    }
}
