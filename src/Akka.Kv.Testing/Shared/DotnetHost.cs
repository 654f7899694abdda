using System.Runtime.InteropServices;

namespace Akka.Kv.Testing;

/// <summary>Finds a <c>dotnet</c> that can run the node. Its parent may run on an older one.</summary>
internal static class DotnetHost
{
    private const int NodeRuntime = 10;

    public static string Find()
    {
        string?[] folders =
        [
            .. EmulatedFolders(),
            Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."),
            Path.GetDirectoryName(Environment.GetEnvironmentVariable("DOTNET_HOST_PATH")),
            Environment.GetEnvironmentVariable("DOTNET_ROOT"),
            .. Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [],
        ];
        var name = OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";
        var hosts = folders
            .Where(folder => !string.IsNullOrEmpty(folder))
            .Select(folder => new FileInfo(Path.Combine(folder!.Trim('"'), name)))
            .Where(host => host.Exists)
            .Select(host => (host.ResolveLinkTarget(returnFinalTarget: true) ?? host).FullName)
            .Distinct();
        return hosts.FirstOrDefault(RunsNode) ?? throw new InvalidOperationException(
            $"The node needs the ASP.NET Core runtime {NodeRuntime} or newer, and no dotnet here has it "
            + $"(found: {string.Join(", ", hosts.DefaultIfEmpty("none"))}). "
            + $"Install the .NET {NodeRuntime} SDK, or add its folder to PATH.");
    }

    /// <summary>RocksDB has no build for Windows on Arm or x86, so .NET for x64 comes first there.</summary>
    private static string?[] EmulatedFolders()
    {
        if (!OperatingSystem.IsWindows() || RuntimeInformation.ProcessArchitecture == Architecture.X64)
            return [];
        // Unlike ProgramFiles, this names the 64-bit folder in a 32-bit process too.
        var programs = Environment.GetEnvironmentVariable("ProgramW6432");
        var below = RuntimeInformation.OSArchitecture == Architecture.Arm64 ? @"dotnet\x64" : "dotnet";
        return
        [
            Environment.GetEnvironmentVariable("DOTNET_ROOT_X64"),
            programs is null ? null : Path.Combine(programs, below),
        ];
    }

    private static bool RunsNode(string host)
    {
        var runtimes = new DirectoryInfo(Path.Combine(host, "..", "shared", "Microsoft.AspNetCore.App"));
        return runtimes.Exists && runtimes.EnumerateDirectories()
            .Any(version => int.TryParse(version.Name.Split('.')[0], out var major) && major >= NodeRuntime);
    }
}
