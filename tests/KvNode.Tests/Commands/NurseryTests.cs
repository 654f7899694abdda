using KvNode.Commands;

namespace KvNode.Tests.Commands;

public sealed class NurseryTests
{
    [Theory]
    [InlineData(512, null, null)]
    [InlineData(1024, null, Nursery.Large)]
    [InlineData(4096, "0x100000", "0x100000")]
    public void Only_a_node_with_memory_to_spare_gets_the_large_one(long mebibytes, string? chosen, string? expected)
    {
        var environment = new Dictionary<string, string?>();
        if (chosen is not null)
            environment[Nursery.Variable] = chosen;

        Nursery.RaiseIn(environment, mebibytes << 20);

        Assert.Equal(expected, environment.GetValueOrDefault(Nursery.Variable));
    }
}
