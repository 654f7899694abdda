using System.Runtime.CompilerServices;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>Loads the native RocksDB library and its binding.</summary>
internal static class RocksLibrary
{
    /// <summary>
    /// Loads the binding in the background. It resolves about five hundred functions on first use, which takes a fifth
    /// of a node's startup time. A thread that needs the library earlier blocks until it is loaded.
    /// </summary>
    public static void BeginLoading() => new Thread(Load) { IsBackground = true, Name = "rocksdb-load" }.Start();

    private static void Load()
    {
        try
        {
            RuntimeHelpers.RunClassConstructor(typeof(Native).TypeHandle);
        }
        catch (TypeInitializationException)
        {
            // The runtime rethrows this exception when a database is opened.
        }
    }
}
