using CliWrap;
using KvTesting.Drivers;
using KvTesting.Needs;

namespace KvBench.Grid;

/// <summary>One of the clients, and how to start bench/KvCaller with it.</summary>
/// <param name="Language">As released.sh names it.</param>
/// <param name="Own">Gets an empty folder, and returns the folder of this checkout's client.</param>
/// <param name="Command">Gets the folder of a client, and returns the program and its arguments.</param>
internal sealed record ClientKind(
    string Name, string Language, Func<string, string> Own, Func<string, string[]> Command)
{
    public static IReadOnlyList<ClientKind> All { get; } =
    [
        new(
            "dotnet", "dotnet", _ => Repository.OutputOf("bench/KvCaller"),
            // A release may target an older .NET than the one that is installed.
            folder => ["dotnet", "--roll-forward", "Major", Path.Combine(folder, "KvCaller.dll")]),
        new("javascript", "js", JavaScriptPackage.BuildIn, folder => ["node", "bench/KvCaller/caller.mjs", folder]),
        Python("python", "blocking"),
        Python("asyncio", "asyncio"),
    ];

    /// <summary>Builds the client first, if need be.</summary>
    /// <param name="release">Null for this checkout.</param>
    public DriverProcess Start(string? release) =>
        new(folder => Command(release is null ? Own(folder) : Build(release)), isShortLived: false);

    private static ClientKind Python(string name, string style) => new(
        name, "python", _ => Repository.PathOf("clients/python/src"),
        folder => ["env", $"PYTHONPATH={folder}", Programs.Python, "bench/KvCaller/caller.py", style]);

    private string Build(string release) =>
        Cli.Wrap("bash").WithArguments([Repository.PathOf("bench/KvCaller/released.sh"), release, Language])
            .Succeed().Trim();
}
