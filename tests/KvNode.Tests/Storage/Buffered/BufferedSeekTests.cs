using KvMessages;
using KvNode.Storage.Buffered;
using KvNode.Storage.Tables;
using KvNode.Tests.Ranges;

namespace KvNode.Tests.Storage.Buffered;

public sealed class BufferedSeekTests
{
    [Theory]
    [InlineData("b", "b c d e")]
    [InlineData("bb", "c d e")]
    [InlineData("d", "d e")]
    [InlineData("z", "")]
    public void A_seek_moves_on_in_the_buffer_and_in_a_table_that_cannot_seek(string key, string rest)
    {
        var table = new MemoryTable();
        table.Put(RangeSamples.Of("c", 1), RangeSamples.Of("e", 1));
        using var reader = table.OpenReader();
        Entry[] buffered = [RangeSamples.Of("a", 1), RangeSamples.Of("b", 1), RangeSamples.Of("d", 1)];
        using var rows = new BufferedCursor(
            buffered, ReopeningCursor.Scan(reader, RangeSamples.First, Key.Of("f")), _ => false);
        Assert.Equal(buffered[0], rows.Next());

        rows.Seek(Key.Of(key));

        var read = new List<Key>();
        while (rows.Next() is { } entry)
            read.Add(entry.Key);
        Assert.Equal(rest, string.Join(' ', read));
    }
}
