using System.Reflection;

namespace KvPlatform.Processes;

internal static class OwnProgram
{
    /// <summary>The words that start this program. The host <c>dotnet</c> wants the assembly first.</summary>
    public static string[] Words(Assembly main) =>
        "dotnet".Equals(Path.GetFileNameWithoutExtension(Environment.ProcessPath), StringComparison.OrdinalIgnoreCase)
            ? [Environment.ProcessPath!, main.Location]
            : [Environment.ProcessPath!];
}
