using KvNode.Files;
using KvTesting.Platform;

namespace KvNode.Tests.Files;

public sealed class DescriptorBudgetTests
{
    [Theory]
    [InlineData(1024, 291, 128)]
    [InlineData(4096, 2600, 512)]
    [InlineData(16_384, 9788, 4096)]
    [InlineData(65_536, 40_590, null)]
    public void Clients_get_what_the_node_does_not_need(int limit, int http, int? stateFiles) =>
        Assert.Equal((http, stateFiles), (new DescriptorBudget(limit).Http, new DescriptorBudget(limit).StateFiles));

    [Fact]
    public void Each_poller_takes_two_from_the_clients() =>
        Assert.Equal(291 - 16, new DescriptorBudget(1024) { Pollers = 8 }.Http);

    [Fact, Needs(Need.Linux)]
    public void The_limit_is_that_of_the_process() => Assert.Matches(
        $"Max open files +{DescriptorBudget.OfProcess.Limit} ", LinuxProcess.Current.Limits);
}
