namespace KvMessages.Tests.Wire;

public sealed class RowChecksumTests
{
    /// <summary>Stored beside every event and row: fixed for ever.</summary>
    [Fact]
    public void The_checksum_matches_that_of_stored_rows() =>
        Assert.Equal(0xEB208ED6u, RowChecksum.Of("key1"u8, "value1"u8));

    [Fact]
    public void Every_bit_counts()
    {
        var (key, stored) = ("a key"u8.ToArray(), "a longer stored form"u8.ToArray());
        var sums = new HashSet<uint> { RowChecksum.Of(key, stored) };
        foreach (var bytes in (byte[][])[key, stored])
        {
            for (var bit = 0; bit < bytes.Length * 8; bit++)
            {
                bytes[bit / 8] ^= (byte)(1 << bit % 8);
                Assert.True(sums.Add(RowChecksum.Of(key, stored)), $"bit {bit}");
                bytes[bit / 8] ^= (byte)(1 << bit % 8);
            }
        }
    }

    [Fact]
    public void The_length_of_the_key_affects_the_checksum() =>
        Assert.NotEqual(RowChecksum.Of("ab"u8, "c"u8), RowChecksum.Of("a"u8, "bc"u8));
}
