using Akka.Event;
using KvMessages;
using KvNode.Storage.Rocks;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>A salvage keeps every key that a lookup could read before it.</summary>
public sealed class SalvageTests : IDisposable
{
    private const int Rows = 300;
    private const int Large = 40_000;

    private readonly RocksFolder _folder = new();
    private readonly Warnings _log = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Large, 0)]
    [InlineData(Large, 150)]
    [InlineData(500, 0)]
    [InlineData(500, 150)]
    public void Keys_with_a_long_prefix_survive_the_damage_of_one_even_without_an_index(int size, int damaged)
    {
        var rows = RowsOf(Enumerable.Range(0, Rows), size);
        Write(hasIndex: false, [Samples.Put("config", 1), .. rows]);
        _folder.Damage(rows[damaged]);

        Assert.InRange(LostBySalvageAndBefore(rows).Count, 1, size == Large ? 1 : 10);
    }

    [Fact]
    public void Several_damaged_values_are_lost_alone_and_named()
    {
        var rows = RowsOf(Enumerable.Range(0, Rows), Large);
        Write(hasIndex: true, rows);
        Entry[] damaged = [rows[9], rows[11], rows[12], rows[100], rows[^1]];
        Array.ForEach(damaged, _folder.Damage);

        Assert.Equal(damaged, LostBySalvageAndBefore(rows));
        Assert.Equal(
            damaged.Select(entry => $"the salvage of {_folder.State} cannot read the key '{entry.Key}'"),
            _log.Lines.Where(line => line.Contains("the key '")).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_damaged_block_that_spans_the_keys_of_another_file_does_not_take_them_along()
    {
        var (older, newer) = (RowsOf(Enumerable.Range(1, Rows), 100), RowsOf([0, Rows + 1], 100));
        Write(hasIndex: true, older, newer);
        _folder.Damage(newer[0]);

        // The file's Bloom filter also leads one lookup in a hundred into the damaged block.
        Assert.InRange(LostBySalvageAndBefore([.. older, .. newer]).Count, 2, 12);
    }

    private static Entry[] RowsOf(IEnumerable<int> rows, int size) =>
    [
        .. rows.Select(row =>
        {
            var value = new byte[size];
            new Random(row).NextBytes(value);
            return Entry.Put(Key.Of($"tenants/north/documents/{row:d4}"), Version.Of(row + 1, 0, 0), value);
        }),
    ];

    private void Write(bool hasIndex, params Entry[][] files)
    {
        using var table = _folder.Open(writeBuffer: 64 << 20);
        if (hasIndex)
            table.OpenDigests();
        foreach (var entries in files)
        {
            table.Apply(entries, table.Mark.SequenceNr + 1);
            table.Flush();
        }
    }

    private List<Entry> LostBySalvageAndBefore(Entry[] rows)
    {
        var settings =
            new RocksSettings(_folder.State, 64 << 20, 1 << 20, long.MaxValue, MustExist: true) { Log = _log };
        List<Entry> unreadable;
        using (var damaged = RocksTable.OpenToRead(settings))
            unreadable = [.. rows.Where(row => !RocksFolder.IsFound(damaged, row))];

        using var salvaged = RocksTable.Open(settings);

        Assert.Single(_folder.SetAside);
        Assert.Equal(unreadable, rows.Where(row => !RocksFolder.IsFound(salvaged, row)));
        return unreadable;
    }

    private sealed class Warnings() : LoggingAdapterBase(SemanticLogMessageFormatter.Instance)
    {
        public List<string> Lines { get; } = [];

        public override bool IsDebugEnabled => false;

        public override bool IsInfoEnabled => false;

        public override bool IsWarningEnabled => true;

        public override bool IsErrorEnabled => true;

        protected override void NotifyLog(LogLevel logLevel, object message, Exception? cause = null) =>
            Lines.Add($"{message}");
    }
}
