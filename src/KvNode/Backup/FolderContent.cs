using KvPlatform;

namespace KvNode.Backup;

/// <summary>Cleans up after a failed backup or restore.</summary>
internal static class FolderContent
{
    /// <summary>Deletes everything in the folder except the given names.</summary>
    public static void Remove(string folder, params IReadOnlyCollection<string> except)
    {
        var paths = Directory.GetFileSystemEntries(folder);
        foreach (var path in paths.Where(path => !except.Contains(Path.GetFileName(path))))
            Delete(path);
    }

    /// <summary>Deletes a file or a folder, if it exists.</summary>
    public static void Delete(string path)
    {
        if (Directory.Exists(path))
            BusyFiles.DeleteFolder(path);
        else
            BusyFiles.Delete(path);
    }
}
