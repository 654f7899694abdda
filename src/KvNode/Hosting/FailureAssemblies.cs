using System.Reflection;

namespace KvNode.Hosting;

/// <summary>
/// Loads the assemblies that only error responses and stack traces need. The runtime never retries a failed load, so a
/// passing lack of file descriptors would break those for good.
/// </summary>
internal static class FailureAssemblies
{
    private static readonly string[] Names =
    [
        "System.Text.Json", "System.Text.Encodings.Web", "System.Text.Encoding.Extensions", "System.Numerics.Vectors",
        "System.Runtime.Intrinsics", "System.Diagnostics.StackTrace", "System.Reflection.Metadata",
        "System.IO.MemoryMappedFiles", "System.IO.Compression",
    ];

    public static void Load() => Array.ForEach(Names, name => Assembly.Load(name));
}
