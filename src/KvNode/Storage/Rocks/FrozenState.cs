using Microsoft.Win32.SafeHandles;

namespace KvNode.Storage.Rocks;

/// <summary>
/// A database that has no writer, made from one that may have: a copy of its manifest, and links to its files. On
/// Linux the links lead to open handles, so they outlast a compaction that deletes the files.
/// </summary>
internal sealed class FrozenState(string source, string folder) : IDisposable
{
    private const string Current = "CURRENT";

    private readonly Dictionary<string, SafeFileHandle> _files = [];

    /// <summary>The manifest that the database in this folder uses now.</summary>
    public static FileInfo ManifestOf(string database) =>
        new(Path.Combine(database, File.ReadAllText(Path.Combine(database, Current)).Trim()));

    /// <returns>The folder to open.</returns>
    /// <exception cref="IOException">A file cannot be read, or the writer has just begun another manifest.</exception>
    public string Make()
    {
        // Windows lets few users make links.
        if (OperatingSystem.IsWindows())
            return source;
        Directory.CreateDirectory(folder);
        // A file of the manifest may be deleted just after the copy, or created just before it.
        LinkFiles();
        File.Copy(Path.Combine(source, Current), Path.Combine(folder, Current));
        var manifest = ManifestOf(folder);
        File.Copy(Path.Combine(source, manifest.Name), manifest.FullName);
        LinkFiles();
        return folder;
    }

    public void Dispose()
    {
        foreach (var file in _files.Values)
            file.Dispose();
    }

    private void LinkFiles()
    {
        foreach (var file in new DirectoryInfo(source).GetFiles("*.sst").Where(file => !_files.ContainsKey(file.Name)))
        {
            try
            {
                var handle = _files[file.Name] = File.OpenHandle(file.FullName, share: FileShare.ReadWrite);
                var target = OperatingSystem.IsLinux() ? $"/proc/self/fd/{handle.DangerousGetHandle()}" : file.FullName;
                File.CreateSymbolicLink(Path.Combine(folder, file.Name), target);
            }
            catch (FileNotFoundException)
            {
                // A compaction has just deleted it. If the manifest needs it, opening the database says so.
            }
        }
    }
}
