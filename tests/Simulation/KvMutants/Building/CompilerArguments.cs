using System.Text.Json;

namespace KvMutants.Building;

/// <summary>What a project's build hands to the compiler, as an editor asks for it: nothing is compiled.</summary>
/// <param name="Compiler">The assembly of the compiler.</param>
/// <param name="Arguments">Paths are relative to the project's folder.</param>
internal sealed record CompilerArguments(string Compiler, IReadOnlyList<string> Arguments)
{
    private const string Folder = "RoslynTargetsPath";
    private const string Item = "CscCommandLineArgs";

    /// <param name="project">Its folder; it must have been built.</param>
    public static async Task<CompilerArguments> Of(string project)
    {
        var output = await Tool.Run(
            project,
            [
                "msbuild", "-nologo", "-t:PrepareResources;Compile", $"-getItem:{Item}", $"-getProperty:{Folder}",
                $"-p:Configuration={Repository.Configuration}", "-p:BuildProjectReferences=false",
                "-p:ProvideCommandLineArgs=true", "-p:SkipCompilerExecution=true",
                // An output that is never there: else a project that is up to date says nothing.
                "-p:NonExistentFile=none",
            ]);
        using var json = JsonDocument.Parse(output);
        var folder = json.RootElement.GetProperty("Properties").GetProperty(Folder).GetString()!;
        var items = json.RootElement.GetProperty("Items").GetProperty(Item).EnumerateArray();
        return new CompilerArguments(
            Path.Combine(folder, "bincore", "csc.dll"),
            [.. items.Select(item => item.GetProperty("Identity").GetString()!)]);
    }
}
