namespace KvContract.Tests;

[Collection(nameof(Rings))]
public sealed class CarelessClientTests(Rings rings)
{
    /// <summary>The client reports the right outcome, so only the count of applications gives it away.</summary>
    [Theory]
    [InlineData("add meets a lost answer on a kept-alive connection", "applications: 2, but must be 1")]
    [InlineData("put meets a proxy's 502", "applications: 2, but must be 1")]
    [InlineData("delete meets a kept-alive connection closed after the request was read", "1, but must be 0")]
    public async Task A_client_that_repeats_an_unanswered_write_fails_the_table(string name, string complaint)
    {
        var failures = await Row.Run(rings, Driver.Careless, FaultRow.All.Where(row => row.Name == name));

        Assert.Contains(complaint, Assert.Contains(name, (IDictionary<string, string>)failures));
    }
}
