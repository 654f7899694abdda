using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class ChangeSorterTests
{
    /// <summary>In the ring's order. That of .NET's strings puts the last before the one before it.</summary>
    private static readonly string[] Letters = ["a", "b", "é", "\uFFFC", "😀"];

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2_000, 3)]
    [InlineData(20_000, 64)]
    [InlineData(1 << 20, 64)]
    public void The_last_change_of_each_key_comes_out_in_the_order_of_UTF_8(int runSize, int runsAtOnce)
    {
        var random = new Random(runSize);
        var expected = new SortedDictionary<string, string>(StringComparer.Ordinal);
        using var sorter = new ChangeSorter(runSize, runsAtOnce);
        for (var i = 0; i < 600; i++)
        {
            var key = string.Concat(random.GetItems(Letters, random.Next(1, 5)));
            var value = random.Next(4) == 0 ? null : Encoding.UTF8.GetBytes(new string('v', random.Next(3)));
            var change = new Change(key, value, random.Next(2) == 0 ? null : Samples.Now.AddMilliseconds(i));
            sorter.Add(change);
            expected[Convert.ToHexString(Encoding.UTF8.GetBytes(key))] = TextOf(change);
        }

        Assert.Equal(expected.Values, sorter.Read().Select(TextOf));
        Assert.Equal(expected.Values, sorter.Read().Select(TextOf));
    }

    private static string TextOf(Change change) => Encoding.UTF8.GetString(change.ToLine());
}
