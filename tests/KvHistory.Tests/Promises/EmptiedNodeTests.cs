using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

public sealed class EmptiedNodeTests
{
    private const ulong OfNode5 = (7 << 20) + 5;

    [Theory]
    [InlineData(5, "l", 0)]
    [InlineData(5, "k", 1)]
    [InlineData(6, "l", 1)]
    public void Only_an_emptied_node_may_repeat_a_version_and_only_on_another_key(int emptied, string key, int found)
    {
        Operation[] puts =
            [Put("a", 0, 1) with { Version = OfNode5 }, Put("b", 2, 3) with { Key = key, Version = OfNode5 }];

        Assert.Equal(found, UniqueVersions.Objections(puts, [], new HashSet<int> { emptied }).Count);
    }
}
