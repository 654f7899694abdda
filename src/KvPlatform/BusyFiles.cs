namespace KvPlatform;

/// <summary>
/// Renames, deletes and reads files that another program may have open. Windows refuses that for as long as a virus
/// scanner, an indexer or a backup holds the file, which is usually a moment. So there, a refusal is retried.
/// </summary>
internal static class BusyFiles
{
    /// <summary>Lets the owner of a file go on writing, renaming and deleting it.</summary>
    private const FileShare Unhindered = FileShare.ReadWrite | FileShare.Delete;

    /// <summary>The pauses double from 1 ms up to this, and so add up to two seconds.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(1024);

    /// <summary>
    /// As HRESULTs: access denied, which also stands for a target that is open or being deleted; a sharing violation;
    /// a lock violation; and a folder that is not empty, as while the deletion of its files is pending.
    /// </summary>
    private static readonly uint[] Refusals = [0x80070005, 0x80070020, 0x80070021, 0x80070091];

    /// <summary>Renames a file, and replaces any that has the new name.</summary>
    public static void Move(string from, string to) => Retry(() => File.Move(from, to, overwrite: true));

    /// <summary>Renames a locked file. Windows must close it first; elsewhere the lock outlives the old name.</summary>
    public static void Move(FileStream locked, string to)
    {
        if (OperatingSystem.IsWindows())
            locked.Dispose();
        Move(locked.Name, to);
    }

    public static void MoveFolder(string from, string to) => Retry(() => Directory.Move(from, to));

    public static void Delete(string file) => Retry(() => File.Delete(file));

    /// <summary>Deletes a folder with all that is in it.</summary>
    public static void DeleteFolder(string folder) => Retry(() => Directory.Delete(folder, recursive: true));

    public static FileStream OpenRead(string file) =>
        Retry(() => new FileStream(file, FileMode.Open, FileAccess.Read, Unhindered));

    public static string ReadText(string file)
    {
        using var reader = new StreamReader(OpenRead(file));
        return reader.ReadToEnd();
    }

    public static T Retry<T>(Func<T> operation) =>
        OperatingSystem.IsWindows() ? RetryOnWindows(operation, Thread.Sleep) : operation();

    internal static T RetryOnWindows<T>(Func<T> operation, Action<TimeSpan> wait)
    {
        for (var pause = TimeSpan.FromMilliseconds(1); ; pause *= 2)
        {
            try
            {
                return operation();
            }
            catch (Exception e) when (pause <= LongestPause && Refusals.Contains(unchecked((uint)e.HResult)))
            {
                wait(pause);
            }
        }
    }

    private static void Retry(Action operation) => Retry<bool>(() =>
    {
        operation();
        return true;
    });
}
