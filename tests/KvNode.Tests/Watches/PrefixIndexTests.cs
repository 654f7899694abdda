using KvMessages;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

public sealed class PrefixIndexTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(63)]
    [InlineData(64)]
    [InlineData(65)]
    [InlineData(1024)]
    public void A_key_finds_exactly_its_prefixes_and_passes_their_filter(int length)
    {
        var (index, key) = (new PrefixIndex<string>(), Key.Of(new string('k', 1024)));
        var prefix = KeyPrefix.Of(new string('k', length));
        index.Add(KeyPrefix.Of("x"), "other");
        Assert.False(index.Filter.Passes(key));
        index.Add(prefix, "first");
        index.Add(prefix, "second");
        index.Remove(prefix, "first");
        Assert.Equal(["second"], index.Matching(key));
        Assert.True(index.Filter.Passes(key));
        index.Remove(prefix, "second");
        Assert.False(index.Filter.Passes(key));
    }
}
