namespace Simulator.Tests.World;

public class DeterminismTests
{
    private static readonly string[] Names = [Scenarios.Chatter, Scenarios.Cluster];

    public static TheoryData<string> All => [.. Names];

    [SimulatedFact]
    public void The_same_seed_gives_the_same_history_in_one_process() => Assert.All(Names, scenario =>
        Assert.Equal(Scenarios.DigestOf(scenario, 5), Scenarios.DigestOf(scenario, 5)));

    [SimulatedFact]
    public void Different_seeds_give_different_histories() => Assert.All(Names, scenario =>
        Assert.NotEqual(Scenarios.DigestOf(scenario, 5), Scenarios.DigestOf(scenario, 6)));

    [Theory]
    [MemberData(nameof(All))]
    public async Task The_same_seed_gives_the_same_history_in_two_processes(string scenario) =>
        Assert.Equal(await DigestInProcess(scenario), await DigestInProcess(scenario));

    private static async Task<string> DigestInProcess(string scenario)
    {
        var (exitCode, output, errors) = await OwnProcess.Run(scenario, 7);
        Assert.True(exitCode == 0, errors);
        return output;
    }
}
