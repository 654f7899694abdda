namespace KvContract.Tests;

/// <summary>Runs the table against one client. A further client needs a <see cref="Driver"/> and a subclass.</summary>
public abstract class ContractTests(Rings rings, Driver driver)
{
    [Fact]
    public Task The_client_keeps_the_contract() => ContractRun.MustPass(rings, driver, rows => rows);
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

[Collection(nameof(Rings))]
[Needs(Need.Go, Need.Python, Need.JavaScript)]
[InGate]
public sealed class GoTests(Rings rings) : ContractTests(rings, Driver.Go);
