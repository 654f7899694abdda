using System.Runtime.CompilerServices;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>Loads the native RocksDB library and its binding.</summary>
internal static class RocksLibrary
{
    /// <summary>
    /// The binding searches the working directory first, and has no setting for that. So the process changes to the
    /// program's folder while it loads: call this before other threads use relative paths.
    /// </summary>
    public static void Load()
    {
        var working = ReachableWorkingDirectory();
        if (working is not null)
            Directory.SetCurrentDirectory(AppContext.BaseDirectory);
        Bind();
        if (working is not null)
            Directory.SetCurrentDirectory(working);
    }

    /// <returns>Null if it was deleted, or is closed to this user, and so to the binding.</returns>
    private static string? ReachableWorkingDirectory()
    {
        try
        {
            var working = Directory.GetCurrentDirectory();
            Directory.SetCurrentDirectory(working);
            return working;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static void Bind()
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
