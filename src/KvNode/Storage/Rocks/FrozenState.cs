using Microsoft.Win32.SafeHandles;

namespace KvNode.Storage.Rocks;

/// <summary>
/// A database that has no writer, made from one that may have: a copy of its manifest, and links to its files. On
/// Linux the links lead to open handles, so they outlast a compaction that deletes the files.
/// </summary>
/// <remarks>
/// RocksDB's secondary instance cannot do this job. If a file is missing, or a blob file other than the oldest was
/// dropped, it reports nothing, and shows an older version of that column family or an empty one.
/// </remarks>
/// <param name="maxHandles">Further links lead to the files' paths.</param>
internal sealed class FrozenState(string source, string folder, int maxHandles) : IDisposable
{
    private const string Current = "CURRENT";

    private readonly Dictionary<string, SafeFileHandle> _held = [];
    private readonly HashSet<string> _notHeld = [];

    /// <summary>The number of linked files.</summary>
    public int Count => _held.Count + _notHeld.Count;

    /// <summary>Whether the writer has deleted a file that no handle holds.</summary>
    public bool WasOvertaken => _notHeld.Any(name => !File.Exists(Path.Combine(source, name)));

    /// <returns>The folder to open read-only. Dispose this only after closing that database.</returns>
    /// <exception cref="EntryTableException">A file is unreadable, or the writer has a new manifest.</exception>
    public string Make()
    {
        // Windows lets few users make links.
        if (OperatingSystem.IsWindows())
            return source;
        try
        {
            Directory.CreateDirectory(folder);
            // A file of the manifest may be deleted just after the copy, or created just before it.
            LinkFiles();
            Copy(Current);
            Copy(File.ReadAllText(Path.Combine(folder, Current)).Trim());
            LinkFiles();
            return folder;
        }
        catch (IOException e)
        {
            throw new EntryTableException($"cannot read {source}: {e.Message}", e);
        }
    }

    public void Dispose()
    {
        foreach (var file in _held.Values)
            file.Dispose();
    }

    private void Copy(string name) => File.Copy(Path.Combine(source, name), Path.Combine(folder, name));

    /// <summary>Handles go to the files that are replaced soonest: the tables, then the oldest blob files.</summary>
    private void LinkFiles()
    {
        var files = new DirectoryInfo(source).GetFiles()
            .Where(file => file.Extension is ".sst" or ".blob")
            .Where(file => !_held.ContainsKey(file.Name) && !_notHeld.Contains(file.Name))
            .OrderBy(file => (file.Extension == ".blob", file.Name.Length))
            .ThenBy(file => file.Name, StringComparer.Ordinal);
        foreach (var file in files)
        {
            try
            {
                File.CreateSymbolicLink(Path.Combine(folder, file.Name), TargetOf(file));
            }
            catch (FileNotFoundException)
            {
                // A compaction has just deleted it. If the manifest needs it, opening or reading says so.
            }
        }
    }

    private string TargetOf(FileInfo file)
    {
        if (OperatingSystem.IsLinux() && _held.Count < maxHandles)
        {
            var handle = _held[file.Name] = File.OpenHandle(file.FullName, share: FileShare.ReadWrite);
            return $"/proc/self/fd/{handle.DangerousGetHandle()}";
        }

        _notHeld.Add(file.Name);
        return file.FullName;
    }
}
