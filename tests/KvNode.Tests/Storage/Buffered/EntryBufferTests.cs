using KvMessages;
using KvMessages.Wire;
using KvNode.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

public sealed class EntryBufferTests
{
    private readonly EntryBuffer _buffer = new();

    [Fact]
    public void Of_each_key_the_newest_entry_is_found()
    {
        _buffer.Put([Put("a", 2), Put("b", 2)]);
        _buffer.Put([Put("a", 3), Put("b", 1)]);

        Assert.Equal(Put("a", 3), _buffer.Find(Key.Of("a")));
        Assert.Equal(Put("b", 2), _buffer.Find(Key.Of("b")));
        Assert.Null(_buffer.Find(Key.Of("c")));
        Assert.Equal(2, _buffer.Count);
    }

    [Fact]
    public void A_purge_stays_a_purge_and_is_remembered_after_the_key_is_written_again()
    {
        var purge = Entry.Purge(Key.Of("b"), Put("b", 5).Version);
        _buffer.Put([Put("a", 1), purge]);
        Assert.Equal([Put("a", 1), purge], _buffer.Sorted());

        _buffer.Put([Put("b", 2)]);

        Assert.Equal(Put("b", 2), _buffer.Find(purge.Key));
        Assert.Equal([purge.Key], _buffer.Purged);
    }

    [Fact]
    public void It_takes_as_much_memory_as_its_newest_entries()
    {
        _buffer.Put([Put("a", 1, size: 5_000)]);
        _buffer.Put([Put("a", 2, size: 100), Put("b", 1, size: 10)]);

        Assert.Equal(
            EntryBuffer.SizeOf(Put("a", 2, size: 100)) + EntryBuffer.SizeOf(Put("b", 1, size: 10)), _buffer.Bytes);
    }

    [Fact]
    public void A_range_has_its_keys_in_order_whatever_was_put_before_and_after_the_first_one()
    {
        _buffer.Put([Put("d", 1), Put("b", 1)]);
        Assert.Equal("b d", KeysOf(_buffer.Range(Key.Of("a"), null)));

        _buffer.Put([Put("c", 1), Put("a", 1), Put("b", 2)]);

        Assert.Equal("a b c d", KeysOf(_buffer.Range(Key.Of("a"), null)));
        Assert.Equal("b c", KeysOf(_buffer.Range(Key.Of("b"), Key.Of("d"))));
        Assert.Equal("a b c d", KeysOf(_buffer.Sorted()));
    }

    [Fact]
    public void Expired_values_come_by_expiry_and_what_was_written_anew_is_not_among_them()
    {
        _buffer.Put([Put("a", 1, 30), Put("b", 1, 10), Put("c", 1, 10), Put("d", 1, 5), Put("e", 1), Put("f", 1, 99)]);
        _buffer.Put([Tombstone("d", 1)]);

        var first = _buffer.Expired(null, 30, 2);
        Assert.Equal("b c", KeysOf(first));
        Assert.Equal("a", KeysOf(_buffer.Expired(first[^1], 30, 2)));
        Assert.Empty(_buffer.Expired(Put("f", 1, 99), 1_000, 2));
    }

    [Fact]
    public void A_small_value_does_not_keep_the_message_that_has_brought_it()
    {
        var message = new byte[100_000];
        message[50] = 7;
        _buffer.Put([Entry.Put(Key.Of("a"), Version.Of(1, 0, 0), message.AsMemory(50, 10), 5)]);

        var held = _buffer.Find(Key.Of("a"))!;
        Assert.True(System.Runtime.InteropServices.MemoryMarshal.TryGetArray(held.Value, out var value));
        Assert.Equal(held.Key.Utf8.Length + EntryCodec.SizeOf(held), value.Array!.Length);
        Assert.Equal(Entry.Put(Key.Of("a"), Version.Of(1, 0, 0), message.AsMemory(50, 10), 5), held);
    }

    private static string KeysOf(IEnumerable<Entry> entries) => string.Join(' ', entries.Select(entry => entry.Key));
}
