using KvContract.Tests.Rules;

namespace KvContract.Tests;

/// <summary>Runs the table against one client. A further client needs a <see cref="Driver"/> and a subclass.</summary>
public abstract class ContractTests(Rings rings, Driver driver)
{
    private const int FullReports = 20;

    /// <summary>The rules come after the faults, whose load could make their short timeouts expire.</summary>
    [Fact]
    public async Task The_client_keeps_the_contract()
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
    }

    private static List<Row> Selected(IEnumerable<Row> rows) => [.. rows.Where(row => row.IsSelected)];
}

/// <summary>The .NET client, unless <c>KV_CONTRACT_DRIVER</c> names another.</summary>
[Collection(nameof(Rings))]
public sealed class DefaultDriverTests(Rings rings) : ContractTests(rings, Driver.Outside ?? Driver.DotNet);

[Collection(nameof(Rings))]
[Needs(Need.JavaScript)]
[InGate]
public sealed class JavaScriptTests(Rings rings) : ContractTests(rings, Driver.JavaScript);

[Collection(nameof(Rings))]
[Needs(Need.Python, Need.JavaScript)]
[InGate]
public sealed class PythonTests(Rings rings) : ContractTests(rings, Driver.Python);

[Collection(nameof(Rings))]
[Needs(Need.Python, Need.JavaScript)]
[InGate]
public sealed class PythonAsyncioTests(Rings rings) : ContractTests(rings, Driver.PythonAsyncio);
