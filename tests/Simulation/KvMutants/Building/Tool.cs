using CliWrap;
using CliWrap.Buffered;

namespace KvMutants.Building;

/// <summary>The tools of the SDK.</summary>
internal static class Tool
{
    /// <param name="folder">Where it runs.</param>
    /// <param name="arguments">Of <c>dotnet</c>.</param>
    /// <returns>What it said.</returns>
    /// <exception cref="InvalidOperationException">It has failed.</exception>
    public static async Task<string> Run(string folder, IEnumerable<string> arguments)
    {
        var result = await Cli.Wrap("dotnet").WithArguments(arguments).WithWorkingDirectory(folder)
            .WithValidation(CommandResultValidation.None).ExecuteBufferedAsync();
        return result.IsSuccess
            ? result.StandardOutput
            : throw new InvalidOperationException(
                $"dotnet {arguments.First()} has failed in {folder}: {result.StandardOutput}{result.StandardError}");
    }
}
