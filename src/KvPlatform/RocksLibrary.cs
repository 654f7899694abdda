using System.Reflection;

namespace KvPlatform;

/// <summary>Finds the native RocksDB library for the imports that build/RocksBinder gives the binding.</summary>
internal static class RocksLibrary
{
    private const string Name = "rocksdb";

    /// <summary>Call this once, before a database is opened.</summary>
    /// <param name="binding">RocksDB's managed assembly, which only the node references.</param>
    public static void Register(Assembly binding) => NativeLibrary.SetDllImportResolver(binding, Resolve);

    /// <summary>Loads the library.</summary>
    /// <returns>Null if that works; otherwise one sentence that says what to do.</returns>
    public static string? WhyUnusable(Assembly binding) =>
        Resolve(Name, binding, path: null) != 0 ? null : Explain(RocksPlatform.Here, Folders());

    /// <summary>Tries the one file that fits: the runtime's message would list every name that it has tried.</summary>
    /// <returns>Null if that file can be loaded.</returns>
    public static string? Explain(RocksPlatform platform, IReadOnlyList<string> folders)
    {
        if (platform.WhyUnsupported is { } unsupported)
            return unsupported;
        if (folders.Select(folder => Path.Combine(folder, platform.LibraryFile)).FirstOrDefault(File.Exists)
            is not { } file)
            return platform.Missing(folders[0]);
        try
        {
            NativeLibrary.Load(file);
            return null;
        }
        catch (Exception e) when (e is DllNotFoundException or BadImageFormatException)
        {
            return platform.Unloadable(e.Message);
        }
    }

    /// <summary>The program's folder, and those that its deps.json names for this platform.</summary>
    private static string[] Folders()
    {
        var listed = AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") as string ?? "";
        return [AppContext.BaseDirectory, .. listed.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)];
    }

    /// <summary>The package puts its build for musl beside the one for glibc, under another name.</summary>
    /// <returns>0 leaves it to the runtime, which then says why the library cannot be loaded.</returns>
    private static nint Resolve(string name, Assembly binding, DllImportSearchPath? path) =>
        NativeLibrary.TryLoad(name, binding, path, out var library)
        || NativeLibrary.TryLoad($"{name}-musl", binding, path, out library)
            ? library
            : 0;
}
