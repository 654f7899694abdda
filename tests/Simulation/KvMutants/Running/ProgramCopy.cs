using System.Diagnostics;
using KvMutants.Building;

namespace KvMutants.Running;

/// <summary>A copy of a built project in a folder of its own, in which assemblies may be exchanged.</summary>
internal sealed class ProgramCopy : IDisposable
{
    /// <param name="project">Its folder, relative to the repository.</param>
    public ProgramCopy(string project)
    {
        Assembly = Path.Combine(Folder, $"{Path.GetFileName(project)}.dll");
        foreach (var file in Directory.EnumerateFiles(Repository.OutputOf(project)))
            File.Copy(file, Path.Combine(Folder, Path.GetFileName(file)));
        // What is native is large, and no mutant.
        foreach (var folder in Directory.EnumerateDirectories(Repository.OutputOf(project)))
            Directory.CreateSymbolicLink(Path.Combine(Folder, Path.GetFileName(folder)), folder);
    }

    /// <summary>Inside the repository, since tests look for its root above their own folder.</summary>
    public string Folder { get; } =
        Directory.CreateDirectory(Repository.PathOf($"artifacts/mutants/{Guid.NewGuid():N}")).FullName;

    /// <summary>The path of the project's own assembly in the copy.</summary>
    public string Assembly { get; }

    /// <summary>The bug that acts, of those that a <see cref="BugSwitch"/> has put into the copy.</summary>
    public string? Bug { get; set; }

    /// <param name="verb">Of <c>dotnet</c>: <c>exec</c> or <c>test</c>.</param>
    /// <param name="arguments">As on its command line.</param>
    /// <param name="patience">It is killed when it takes longer.</param>
    /// <returns>What it said, line by line, as far as it came.</returns>
    public async Task<IReadOnlyList<string>> Run(string verb, IEnumerable<string> arguments, TimeSpan patience)
    {
        var start = new ProcessStartInfo("dotnet", [verb, Assembly, .. arguments]) { RedirectStandardOutput = true };
        // The test runner repeats there what its output says of each failure.
        start.RedirectStandardError = verb == "test";
        // The output is parsed.
        start.Environment["DOTNET_CLI_UI_LANGUAGE"] = "en";
        start.Environment[BugSwitch.Variable] = Bug;
        using var process = Process.Start(start)!;
        if (start.RedirectStandardError)
            process.BeginErrorReadLine();
        using var end = new CancellationTokenSource(patience);
        using var kill = end.Token.Register(() => process.Kill(entireProcessTree: true));
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output.TrimEnd().Split('\n');
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
