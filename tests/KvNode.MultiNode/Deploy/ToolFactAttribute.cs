using KvNode.MultiNode.Namespaces;

namespace KvNode.MultiNode.Deploy;

/// <summary>A test that is skipped, with the reason, where an optional program is missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ToolFactAttribute : FactAttribute
{
    /// <param name="runsNodes">Whether it also needs all that a <see cref="Sandbox"/> does.</param>
    /// <param name="variable">An environment variable that must be set to run those nodes.</param>
    public ToolFactAttribute(string tool, bool runsNodes = false, string? variable = null) =>
        Skip = Missing(tool) ?? (runsNodes ? new NamespaceFactAttribute(variable).Skip ?? Missing("bwrap") : null);

    private static string? Missing(string tool) =>
        Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, tool)))
            ? null
            : $"needs {tool} on the PATH";
}
