using System.Runtime.InteropServices;

namespace Akka.Kv.Testing;

/// <summary>The nodes that the build has copied from this package: a portable one, and maybe a compiled one.</summary>
internal static class PackagedNode
{
    private const string Program = "KvNode.dll";

    /// <summary>A compiled node starts twice as fast, but the tests may have been built on another platform.</summary>
    public static string Find()
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "akka-kv-node");
        var platform = $"{SystemName()}-{RuntimeInformation.ProcessArchitecture.ToString().ToLowerInvariant()}";
        var compiled = Path.Combine(folder, platform, Program);
        return File.Exists(compiled) ? compiled : Path.Combine(folder, Program);
    }

    /// <summary>A distribution's own build of .NET is named after it, such as <c>alpine.3.21-x64</c>.</summary>
    private static string SystemName() => RuntimeInformation.RuntimeIdentifier switch
    {
        _ when OperatingSystem.IsWindows() => "win",
        _ when OperatingSystem.IsMacOS() => "osx",
        var name when name.Contains("musl") || name.StartsWith("alpine", StringComparison.Ordinal) => "linux-musl",
        _ => "linux",
    };
}
