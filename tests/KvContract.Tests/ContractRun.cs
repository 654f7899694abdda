using KvContract.Tests.Rules;

namespace KvContract.Tests;

internal static class ContractRun
{
    private const int FullReports = 20;

    /// <summary>The rules come after the faults, whose load could make their short timeouts expire.</summary>
    /// <param name="choose">Gets rows of the table, and returns those to run.</param>
    public static async Task MustPass(Rings rings, Driver driver, Func<IEnumerable<Row>, IEnumerable<Row>> choose)
    {
        var faults = Selected(FaultRow.All);
        var rules = Selected(RuleRows.For(driver, isLong: false));
        var longRules = Selected(RuleRows.For(driver, isLong: true));
        var count = faults.Count + rules.Count + longRules.Count;
        Assert.True(count > 0, "KV_CONTRACT_ROWS matches no row.");

        var meanwhile = Row.Run(rings, driver, longRules);
        List<KeyValuePair<string, string>> failures =
            [.. await Row.Run(rings, driver, faults), .. await Row.Run(rings, driver, rules), .. await meanwhile];

        var reports = failures.Select((failure, index) => index < FullReports ? failure.Value : failure.Key);
        Assert.True(
            failures.Count == 0,
            $"{driver.Name} fails {failures.Count} of {count} rows:\n\n{string.Join('\n', reports)}");

        List<Row> Selected(IEnumerable<Row> rows) => [.. choose(rows).Where(row => row.IsSelected)];
    }
}
