using KvContract.Tests.Rules;

namespace KvContract.Tests;

/// <summary>Runs the table against one client. A further client needs a <see cref="Driver"/> and a subclass.</summary>
public abstract class ContractTests(Rings rings, Driver driver)
{
    private const int FullReports = 20;

    [Fact]
    public Task Each_call_meets_each_fault_as_the_table_says() => Check(FaultRow.All);

    [Fact]
    public Task The_client_keeps_the_rules() => Check(RuleRows.For(driver));

    private async Task Check(IEnumerable<Row> rows)
    {
        Assert.True(
            FaultRow.All.Concat(RuleRows.For(driver)).Any(row => row.IsSelected), "KV_CONTRACT_ROWS matches no row.");
        var selected = rows.Where(row => row.IsSelected).ToList();

        var failures = await Row.Run(rings, driver, selected);

        var reports = failures.Values.Take(FullReports).Concat(failures.Keys.Skip(FullReports));
        Assert.True(
            failures.Count == 0,
            $"{driver.Name} fails {failures.Count} of {selected.Count} rows:\n\n{string.Join('\n', reports)}");
    }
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
