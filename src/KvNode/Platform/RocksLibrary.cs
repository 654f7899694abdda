using System.Reflection;
using System.Runtime.InteropServices;
using RocksDbSharp;

namespace KvNode.Platform;

/// <summary>Finds the native RocksDB library for the imports that build/RocksBinder gives the binding.</summary>
internal static class RocksLibrary
{
    /// <summary>Call this once, before a database is opened.</summary>
    public static void Register() => NativeLibrary.SetDllImportResolver(typeof(Native).Assembly, Resolve);

    /// <summary>The package puts its build for musl beside the one for glibc, under another name.</summary>
    /// <returns>0 leaves it to the runtime, which then says why the library cannot be loaded.</returns>
    private static nint Resolve(string name, Assembly binding, DllImportSearchPath? path) =>
        NativeLibrary.TryLoad(name, binding, path, out var library)
        || NativeLibrary.TryLoad($"{name}-musl", binding, path, out library)
            ? library
            : 0;
}
