using KvMessages;
using KvNode.Storage.Rocks;

namespace KvNode.Tests.Storage.Rocks;

public sealed class KeySampleTests
{
    [Theory]
    [InlineData(KeySample.Capacity, 0)]
    [InlineData(1_000, 0.4)]
    [InlineData(100_000, 0.4)]
    public void It_stands_for_the_distinct_keys_however_often_each_is_added(int keys, double error)
    {
        var sample = new KeySample();

        for (var i = 0; i < 3 * keys; i++)
            sample.Add(Key.Of($"key{i % keys}"));

        Assert.InRange(sample.Keys.Count, 1, KeySample.Capacity);
        Assert.InRange(sample.Keys.Count * sample.Weight, keys * (1 - error), keys * (1 + error));
    }
}
