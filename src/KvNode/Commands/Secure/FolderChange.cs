using System.Text;
using KvPlatform;

namespace KvNode.Commands.Secure;

/// <summary>
/// Changes several files under a folder's lock. All are written under temporary names before the first is renamed, so
/// a full disk or a missing permission changes none, and a running node never reads half of one.
/// </summary>
internal sealed class FolderChange : IDisposable
{
    /// <summary>A lock is taken: <c>EWOULDBLOCK</c> on Linux and macOS, a sharing violation on Windows.</summary>
    private static readonly int[] Busy = [11, 35, unchecked((int)0x80070020)];

    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LockRetry = TimeSpan.FromMilliseconds(20);

    private readonly FileStream _lock;
    private readonly List<string> _files = [];
    private readonly List<string> _newFolders = [];

    private FolderChange(FileStream held) => _lock = held;

    /// <summary>Creates the folder if necessary, and waits for any other command that is changing it.</summary>
    public static async Task<FolderChange> BeginAsync(string folder)
    {
        OwnerOnly.CreateFolder(folder);
        var path = Path.Combine(folder, ".lock");
        using var timer = new PeriodicTimer(LockRetry);
        for (var waited = TimeSpan.Zero; ; waited += LockRetry)
        {
            try
            {
                return new(new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
            }
            catch (IOException e) when (Busy.Contains(e.HResult) && waited < LockTimeout)
            {
                await timer.WaitForNextTickAsync();
            }
        }
    }

    public void AddFolder(string path)
    {
        if (Directory.Exists(path))
            return;
        OwnerOnly.CreateFolder(path);
        _newFolders.Add(path);
    }

    /// <summary>
    /// An existing file keeps its rights and owner. Otherwise a node could no longer read what root has changed, and
    /// would go on accepting a revoked key.
    /// </summary>
    public void Write(string path, string text, bool isPublic = false)
    {
        var exists = File.Exists(path);
        path = Path.GetFullPath(path);
        if (exists && File.ResolveLinkTarget(path, returnFinalTarget: true) is { } target)
            path = target.FullName;
        if (Directory.Exists(path))
            throw new IOException($"cannot write {path}: it is a folder");

        BusyFiles.Delete(Staged(path));
        using var file = isPublic
            ? new FileStream(Staged(path), FileMode.CreateNew, FileAccess.Write)
            : OwnerOnly.CreateFile(Staged(path));
        _files.Add(path);
        if (exists)
        {
            FileOwner.Copy(path, file.Name);
            FileRights.Copy(path, file);
        }

        file.Write(Encoding.UTF8.GetBytes(text));
        DiskSync.Sync(file);
    }

    /// <summary>Puts the files in place, in the order in which they were written.</summary>
    public void Commit()
    {
        _newFolders.Clear();
        foreach (var path in _files.Distinct())
            BusyFiles.Move(Staged(path), path);
        foreach (var folder in _files.Append(_lock.Name).Select(Path.GetDirectoryName).Distinct())
            DiskSync.SyncFolder(folder!);
    }

    /// <summary>Discards whatever was not committed.</summary>
    public void Dispose()
    {
        using (_lock)
        {
            _files.ForEach(path => BusyFiles.Delete(Staged(path)));
            _newFolders.ForEach(Directory.Delete);
        }
    }

    private static string Staged(string path) =>
        Path.Combine(Path.GetDirectoryName(path)!, $".{Path.GetFileName(path)}.new");
}
