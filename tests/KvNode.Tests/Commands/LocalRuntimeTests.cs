using KvNode.Commands;

namespace KvNode.Tests.Commands;

public sealed class LocalRuntimeTests
{
    [Theory]
    [InlineData(512, "DOTNET_GCGen0MaxBudget", null)]
    [InlineData(1024, "DOTNET_GCGen0MaxBudget", "0x3000000")]
    [InlineData(512, "DOTNET_TC_CallCountingDelayMs", "0")]
    [InlineData(512, "DOTNET_TieredPGO", "0")]
    public void A_node_starts_quickly_and_gets_the_large_nursery_only_with_memory_to_spare(
        long mebibytes, string variable, string? expected)
    {
        var environment = new Dictionary<string, string?>();

        LocalRuntime.Tune(environment, mebibytes << 20);

        Assert.Equal(expected, environment.GetValueOrDefault(variable));
    }

    [Fact]
    public void The_users_variables_win()
    {
        var environment = new Dictionary<string, string?>();
        LocalRuntime.Tune(environment, long.MaxValue);
        var chosen = environment.Keys.ToDictionary(variable => variable, string? (_) => "1");

        LocalRuntime.Tune(chosen, long.MaxValue);

        Assert.All(chosen.Values, value => Assert.Equal("1", value));
    }
}
