using System.Text;

namespace KvNode.Files;

/// <summary>
/// The folder that holds everything a node stores. It belongs to one process at a time, and names the version of its
/// format, so that a node never misreads what another version wrote.
/// </summary>
public sealed class DataFolder : IDisposable
{
    /// <summary>Raised when what is in the folder changes its meaning.</summary>
    private const string Format = "3";

    /// <summary>Of the release before, whose folders <c>Takeover</c> takes over.</summary>
    private const string FormerFormat = "2";

    /// <summary>Names of what an empty folder may have.</summary>
    internal static readonly string[] NoData = [FolderFiles.LockName, "lost+found"];

    private readonly FileStream _lock;

    private DataFolder(FolderFiles files, FileStream folderLock)
    {
        Files = files;
        _lock = folderLock;
    }

    public string Path => Files.Folder;

    /// <summary>Where the clock keeps its ceiling.</summary>
    public string ClockFile => Files.Clock;

    internal FolderFiles Files { get; }

    /// <summary>Whether the release before has written it.</summary>
    internal bool IsFormer { get; private set; }

    /// <summary>Takes the folder; makes it when it does not exist.</summary>
    /// <exception cref="IOException">It cannot be made, another node uses it, its format is unknown, or its data has
    /// none; the message says which.</exception>
    public static DataFolder Open(string path)
    {
        var folder = Take(path);
        try
        {
            if (!folder.Files.HasData && !File.Exists(folder.Files.Format))
                folder.WriteFormat();
            folder.IsFormer = FormatOf(path) == FormerFormat;
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Takes the folder to fill it with a copy of another one, whose format file comes last.</summary>
    /// <exception cref="IOException">It cannot be made, another node uses it, or it holds data.</exception>
    internal static DataFolder OpenEmpty(string path)
    {
        var folder = Take(path);
        if (folder.AnyContent() is not { } name)
            return folder;
        folder.Dispose();
        throw new IOException(
            $"the data folder {path} already holds data ({name}): a backup is restored into an empty one");
    }

    /// <returns>The folder, whatever is in it; null when a node uses it, or it cannot be written.</returns>
    internal static DataFolder? TryTake(string path)
    {
        try
        {
            return Take(path);
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>From now on the folder is one of this release.</summary>
    /// <exception cref="IOException">It still may be one of the release before.</exception>
    internal void Renew()
    {
        WriteFormat();
        IsFormer = false;
    }

    /// <summary>Looks at a folder that another process may use.</summary>
    /// <exception cref="IOException">It is no data folder of this release.</exception>
    internal static void CheckFormat(string path)
    {
        if (FormatOf(path) == FormerFormat)
        {
            throw new IOException(
                $"the data folder {path} is of an older release: back it up with that one, or start the node of this "
                + "one, which takes it over");
        }
    }

    /// <summary>Looks at a folder that another process may use.</summary>
    /// <exception cref="IOException">It is no data folder, or of an unknown format.</exception>
    internal static string FormatOf(string path)
    {
        var file = new FolderFiles(path).Format;
        if (!File.Exists(file))
        {
            throw new IOException(
                $"{path} is no whole data folder: it has no file '{FolderFiles.FormatName}'. If a restore was "
                + "interrupted there, empty the folder and restore again");
        }

        return File.ReadAllText(file).Trim() is var found && found is Format or FormerFormat
            ? found
            : throw new IOException(
                $"the data folder {path} has the format {found}, this node knows the formats {FormerFormat} and "
                + $"{Format}");
    }

    /// <summary>Writes down whose data this is, for whoever meets a copy of it.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    internal void Remember(string address)
    {
        // On a full disk there is nothing to write, unless the node has got another address.
        if (!File.Exists(Files.Address) || File.ReadAllText(Files.Address) != address)
            DiskSync.Replace(Files.Address, Encoding.UTF8.GetBytes(address));
    }

    public void Dispose() => _lock.Dispose();

    private void WriteFormat() => DiskSync.Replace(Files.Format, Encoding.ASCII.GetBytes(Format));

    private static DataFolder Take(string path)
    {
        try
        {
            Directory.CreateDirectory(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"the data folder {path} cannot be made: {e.Message}", e);
        }

        var files = new FolderFiles(path);
        return new DataFolder(files, TakeLock(files));
    }

    /// <summary>The lock is the open file, not its existence: it ends with the process, however that ends.</summary>
    private static FileStream TakeLock(FolderFiles files)
    {
        try
        {
            return new FileStream(files.Lock, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException($"the data folder {files.Folder} cannot be written: {e.Message}", e);
        }
        catch (IOException e)
        {
            throw new IOException(
                $"the data folder {files.Folder} is in use by another node, or cannot be locked: {e.Message}", e);
        }
    }

    /// <summary>
    /// Any file counts: a write-ahead log that was left behind would be played into the database beside it.
    /// </summary>
    private string? AnyContent() => Directory.EnumerateFileSystemEntries(Path).Select(System.IO.Path.GetFileName)
        .FirstOrDefault(name => !NoData.Contains(name));
}
