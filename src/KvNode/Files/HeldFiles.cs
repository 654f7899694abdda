using System.Collections.Immutable;
using KvPlatform;

namespace KvNode.Files;

/// <summary>
/// The files that a node keeps open for as long as it runs. Writes to an open file succeed even after it was deleted,
/// replaced or mounted over, but the next start, which uses its path, would not find them. Thread-safe.
/// </summary>
/// <param name="identify">As <see cref="FileIdentity.Of"/>. It may block, so it is never called under a lock.</param>
internal sealed class HeldFiles(Func<string, FileIdentity?> identify)
{
    private ImmutableList<HeldFile> _files = [];
    private volatile string? _loss;

    public HeldFiles()
        : this(FileIdentity.Of)
    {
    }

    public bool IsEmpty => Volatile.Read(ref _files).IsEmpty;

    /// <param name="path">Of a file that has just been opened. One that is held already stays as it was.</param>
    /// <exception cref="IOException">It is gone already, or the disk has failed.</exception>
    public void Add(string path)
    {
        var identity = identify(path) ?? throw new IOException(Gone(path));
        ImmutableInterlocked.Update(
            ref _files, files => files.Exists(file => file.Path == path) ? files : files.Add(new(path, identity)));
    }

    /// <summary>Call it before the node itself deletes or replaces the file.</summary>
    public void Remove(string path) =>
        ImmutableInterlocked.Update(ref _files, files => files.RemoveAll(file => file.Path == path));

    /// <summary>A loss is final: the node may have written to another folder before the file came back.</summary>
    /// <returns>What has happened to the first file that its path no longer leads to; null if there is none.</returns>
    public string? FindLoss()
    {
        if (_loss is null && Volatile.Read(ref _files).Select(LossOf).OfType<string>().FirstOrDefault() is { } loss)
            _loss = loss;
        return _loss;
    }

    /// <summary>Call it before creating or deleting a file by its path, which may lead into a foreign folder.</summary>
    /// <exception cref="IOException">A file is lost.</exception>
    public void ThrowIfLost()
    {
        if (FindLoss() is { } loss)
            throw new IOException(loss);
    }

    private static string Gone(string path) =>
        $"{path} is gone: it or its folder was deleted, moved, unmounted or mounted over";

    /// <summary>The node may have given the file up, and changed it, while it was looked at.</summary>
    private string? LossOf(HeldFile file) =>
        ChangeOf(file) is { } change && Volatile.Read(ref _files).Contains(file) ? change : null;

    private string? ChangeOf(HeldFile file)
    {
        try
        {
            if (identify(file.Path) is not { } found)
                return Gone(file.Path);
            return found == file.Identity
                ? null
                : $"{file.Path} is now another file: it or its folder was replaced or mounted over";
        }
        catch (IOException)
        {
            // A disk that cannot answer may still have the file. If it stays that way, commits fail and report it.
            return null;
        }
    }

    /// <summary>Not a record: a later file at the same path may get the same identity.</summary>
    private sealed class HeldFile(string path, FileIdentity identity)
    {
        public string Path => path;

        public FileIdentity Identity => identity;
    }
}
