using CliWrap;
using KvTesting.Processes;

namespace KvTesting.Drivers;

/// <summary>The JavaScript client of this checkout.</summary>
public static class JavaScriptPackage
{
    /// <summary>Builds a copy, since other tests may be building the package at the same time.</summary>
    /// <returns>The folder.</returns>
    public static string BuildIn(string folder)
    {
        var source = new DirectoryInfo(Repository.PathOf("clients/js"));
        var parts = source.GetFileSystemInfos().Where(part => part.Name is not ("node_modules" or "dist" or "test"));
        Cli.Wrap("cp").WithArguments(["-r", .. parts.Select(part => part.FullName), folder]).Succeed();
        Directory.CreateSymbolicLink(
            Path.Combine(folder, "node_modules"), Path.Combine(source.FullName, "node_modules"));
        Cli.Wrap("npm").WithArguments("run build").WithWorkingDirectory(folder).Succeed();
        return folder;
    }
}
