namespace KvContract.Tests.Drivers;

/// <summary>How to start the driver of a client.</summary>
/// <param name="Prepare">Gets an empty folder, and returns the program and its arguments.</param>
public sealed record Driver(string Name, Func<string, string[]> Prepare)
{
    public static Driver DotNet { get; } = new(".NET", _ => ["dotnet", DotNetProgram]);

    public static Driver JavaScript { get; } =
        new("JavaScript", folder => ["node", "clients/contract/driver.mjs", JavaScriptPackage.BuildIn(folder)]);

    public static Driver Python { get; } = new("Python", _ => PythonCommand("blocking"));

    public static Driver PythonAsyncio { get; } = new("Python with asyncio", _ => PythonCommand("asyncio"));

    public static Driver Go { get; } = new("Go", folder => [BuildGoDriverIn(folder)]);

    /// <summary>Each shares a lock with those before it, and so its tests need what theirs do.</summary>
    public static IReadOnlyList<Driver> All { get; } = [DotNet, JavaScript, Python, PythonAsyncio, Go];

    /// <summary>It repeats a write whose outcome is unknown.</summary>
    public static Driver Careless { get; } = new("careless", _ => ["dotnet", DotNetProgram, "--careless"]);

    /// <summary>Null unless <c>KV_CONTRACT_DRIVER</c> is set.</summary>
    public static Driver? Outside { get; } =
        Environment.GetEnvironmentVariable("KV_CONTRACT_DRIVER") is [_, ..] command
            ? new(command, _ => OperatingSystem.IsWindows() ? ["cmd", "/c", command] : ["sh", "-c", command])
            : null;

    /// <summary>The clients whose holders of a lock this one must exclude, itself included.</summary>
    public IEnumerable<Driver> Rivals => (All.Contains(this) ? All.TakeWhile(other => other != this) : [DotNet])
        .Append(this);

    private static string DotNetProgram =>
        Path.Combine(Repository.OutputOf("tests/KvContract.Driver"), "KvContract.Driver.dll");

    private static string[] PythonCommand(string style) =>
        ["env", "PYTHONPATH=clients/python/src", Programs.Python, "clients/contract/driver.py", style];

    private static string BuildGoDriverIn(string folder)
    {
        var program = Path.Combine(folder, OperatingSystem.IsWindows() ? "driver.exe" : "driver");
        GoTool.In(Repository.PathOf("clients/contract"), "build", "-o", program, ".").Succeed();
        return program;
    }
}
