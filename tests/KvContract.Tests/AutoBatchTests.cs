namespace KvContract.Tests;

/// <summary>Runs the whole table again with <c>autoBatch</c>, and gives its calls <see cref="Company"/>.</summary>
[Collection(nameof(Rings))]
[Needs(Need.JavaScript)]
public sealed class AutoBatchTests(Rings rings)
{
    public static TheoryData<string> Clients => [Driver.DotNet.Name, Driver.JavaScript.Name];

    [Theory]
    [MemberData(nameof(Clients))]
    [InGate]
    public Task Calls_that_share_a_request_meet_each_fault_as_they_do_alone(string client) =>
        Run(client, row => row.MustShare);

    [Theory]
    [MemberData(nameof(Clients))]
    public Task The_client_keeps_the_rest_of_the_contract(string client) =>
        Run(client, row => !row.MustShare && !row.Name.StartsWith("autoBatch", StringComparison.Ordinal));

    private Task Run(string client, Func<Row, bool> isChosen) => ContractRun.MustPass(
        rings, Driver.All.Single(driver => driver.Name == client),
        rows => rows.Where(isChosen).Select(row => row.WithAutoBatch()));
}
