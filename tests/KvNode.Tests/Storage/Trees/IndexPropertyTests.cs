using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.Trees;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Storage.Trees;

/// <summary>Random writes, purges, flushes and crashes. <c>KV_INDEX_SEEDS</c> sets the number of runs.</summary>
public sealed class IndexPropertyTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, LongRun.Number("KV_INDEX_SEEDS", 2))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void In_memory_the_index_equals_a_scan(int seed)
    {
        var table = new MemoryTable();
        Run(seed, () => table);
    }

    [Theory, Needs(Need.Postgres)]
    [MemberData(nameof(Seeds))]
    public void In_PostgreSQL_the_index_equals_a_scan(int seed)
    {
        using var home = new PostgresTableHome();
        Run(seed, () => home.Open("entries"));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void In_RocksDB_the_index_equals_a_scan(int seed)
    {
        var folders = new List<RocksFolder>();
        try
        {
            Run(seed, () =>
            {
                folders.Add(folders is [.., var last] ? last.Killed() : new RocksFolder());
                return folders[^1].Open(writeBuffer: 32 << 20);
            });
        }
        finally
        {
            folders.ForEach(folder => folder.Dispose());
        }
    }

    [Fact]
    public void The_hash_of_an_entry_never_changes()
    {
        var digest = EntryStamp.Of(Samples.Tombstone("a", 1));
        var hashed = Convert.FromHexString($"{digest.Key.Hash:x16}000000000010000001");

        Assert.Equal(KvMessages.XxHash64.Hash(hashed), DigestRow.HashOf(digest));
        Assert.NotEqual(DigestRow.HashOf(digest), DigestRow.HashOf(digest with { IsTombstone = false }));
    }

    private static void Run(int seed, Func<IEntryTable> open)
    {
        using var history = new StateHistory(seed, open);
        for (var step = 0; step < 150; step++)
            history.Step();
        history.Check(buildRows: int.MaxValue);
    }
}
