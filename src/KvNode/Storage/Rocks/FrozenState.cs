using KvPlatform;

namespace KvNode.Storage.Rocks;

/// <summary>
/// A database that has no writer, made from one that may have: a copy of its manifest, and links to its files. Where
/// the system allows it, the links hold the files, so they survive a compaction that deletes them.
/// </summary>
/// <remarks>
/// RocksDB's secondary instance cannot do this job. If a file is missing, or a blob file other than the oldest was
/// dropped, it reports nothing, and shows an older version of that column family or an empty one.
/// </remarks>
/// <param name="maxHandles">Further links lead to the files' paths.</param>
internal sealed class FrozenState(string source, string folder, int maxHandles) : IDisposable
{
    private const string Current = "CURRENT";

    private readonly FileLinks _links = new();
    private readonly HashSet<string> _held = [];
    private readonly HashSet<string> _notHeld = [];

    /// <summary>Whether a file got no link of either kind, so that the source itself must be read.</summary>
    private bool _lacksLinks;

    /// <summary>The number of linked files.</summary>
    public int Count => _held.Count + _notHeld.Count;

    /// <summary>Whether the writer has deleted a file that no link holds.</summary>
    public bool WasOvertaken => _notHeld.Any(name => !File.Exists(Path.Combine(source, name)));

    /// <returns>The folder to open read-only. Dispose this only after closing that database.</returns>
    /// <exception cref="EntryTableException">A file is unreadable, or the writer has a new manifest.</exception>
    public string Make()
    {
        try
        {
            Directory.CreateDirectory(folder);
            // A file of the manifest may be deleted just after the copy, or created just before it.
            LinkFiles();
            Copy(Current);
            Copy(File.ReadAllText(Path.Combine(folder, Current)).Trim());
            LinkFiles();
            return _lacksLinks ? source : folder;
        }
        catch (IOException e)
        {
            throw new EntryTableException($"cannot read {source}: {e.Message}", e);
        }
    }

    public void Dispose() => _links.Dispose();

    private void Copy(string name)
    {
        // The writer has its manifest open.
        using var file = BusyFiles.OpenRead(Path.Combine(source, name));
        using var copy = new FileStream(Path.Combine(folder, name), FileMode.CreateNew, FileAccess.Write);
        file.CopyTo(copy);
    }

    /// <summary>Handles go to the files that are replaced soonest: the tables, then the oldest blob files.</summary>
    private void LinkFiles()
    {
        var files = new DirectoryInfo(source).GetFiles()
            .Where(file => file.Extension is ".sst" or ".blob")
            .Where(file => !_held.Contains(file.Name) && !_notHeld.Contains(file.Name))
            .OrderBy(file => (file.Extension == ".blob", file.Name.Length))
            .ThenBy(file => file.Name, StringComparer.Ordinal);
        foreach (var file in files)
        {
            try
            {
                Link(file);
            }
            catch (FileNotFoundException)
            {
                // A compaction has just deleted it. If the manifest needs it, opening or reading says so.
            }
        }
    }

    private void Link(FileInfo file)
    {
        var link = Path.Combine(folder, file.Name);
        if (_held.Count < maxHandles && _links.TryHold(file.FullName, link))
        {
            _held.Add(file.Name);
            return;
        }

        _notHeld.Add(file.Name);
        _lacksLinks |= !FileLinks.TryPoint(file.FullName, link);
    }
}
