namespace KvPlatform;

/// <summary>What the RocksDB package offers for a platform, and what its library needs there.</summary>
/// <param name="Family">As in a runtime identifier: win, osx, linux or linux-musl; anything else has no build.</param>
internal sealed record RocksPlatform(string Family, Architecture Processor)
{
    public static RocksPlatform Here => new(FamilyHere(), RuntimeInformation.ProcessArchitecture);

    public string Name => $"{Family}-{Processor.ToString().ToLowerInvariant()}";

    public string LibraryFile => Family switch
    {
        "win" => "rocksdb.dll",
        "osx" => "librocksdb.dylib",
        "linux-musl" => "librocksdb-musl.so",
        _ => "librocksdb.so",
    };

    /// <summary>Null if the package has a library for it.</summary>
    public string? WhyUnsupported => (Family, Processor) switch
    {
        ("win", Architecture.X64) or ("osx" or "linux" or "linux-musl", Architecture.X64 or Architecture.Arm64) => null,
        ("win", _) =>
            $"RocksDB has no build for {Name}, so run the win-x64 build of akka-kv, or install .NET for x64 and use "
            + "its dotnet.exe.",
        _ => $"RocksDB has no build for {Name}, so run the node on Linux or macOS (x64 or arm64) or on Windows (x64).",
    };

    public string Missing(string folder) =>
        $"RocksDB's library {LibraryFile} is missing from {folder}, so install akka-kv again, for {Name}.";

    /// <param name="error">The runtime's message, whose last line is the system's own.</param>
    public string Unloadable(string error)
    {
        var reason = error.Trim().Split('\n')[^1].TrimEnd('.');
        // On Windows and macOS, the library imports only parts of the system.
        var remedy = Family switch
        {
            "linux" => "use a system with glibc 2.34 or newer and libgcc",
            "linux-musl" => "install libgcc (apk add libgcc)",
            _ => $"update the system, or install akka-kv again, for {Name}",
        };
        return $"RocksDB's library cannot be loaded ({reason}), so {remedy}.";
    }

    /// <summary>A distribution's own build of .NET is named after it, such as <c>alpine.3.21-x64</c>.</summary>
    private static string FamilyHere() => RuntimeInformation.RuntimeIdentifier switch
    {
        _ when OperatingSystem.IsWindows() => "win",
        _ when OperatingSystem.IsMacOS() => "osx",
        var name when !OperatingSystem.IsLinux() => name.Split('-')[0],
        var name when name.Contains("musl") || name.StartsWith("alpine", StringComparison.Ordinal) => "linux-musl",
        _ => "linux",
    };
}
