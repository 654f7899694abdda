namespace Akka.Kv.Testing;

/// <summary>Removes the files of a node that has ended.</summary>
internal static class NodeFolder
{
    private static readonly TimeSpan DeleteTimeout = TimeSpan.FromSeconds(5);

    public static void Delete(string folder)
    {
        // On Windows, a virus scanner or the indexer may hold a file for a moment. The last try reports a failure.
        if (!OperatingSystem.IsWindows() || !SpinWait.SpinUntil(() => TryDelete(folder), DeleteTimeout))
            DeleteOnce(folder);
    }

    private static void DeleteOnce(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    private static bool TryDelete(string folder)
    {
        try
        {
            DeleteOnce(folder);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
