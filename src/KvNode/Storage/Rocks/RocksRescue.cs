using System.Text;
using KvPlatform;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Copies everything readable from a damaged state into a new one, which records where rows may be missing. The damaged
/// state is kept under another name.
/// </summary>
internal static class RocksRescue
{
    /// <summary>The marker file that requests a rescue, in the folder of a state that refuses writes.</summary>
    private const string NoteName = "damaged";

    /// <summary>Requests a rescue at the next start.</summary>
    public static void Request(string folder, string reason)
    {
        try
        {
            DiskSync.Replace(Path.Combine(folder, NoteName), Encoding.UTF8.GetBytes(reason));
        }
        catch (IOException)
        {
            // The disk is full. After its restart, the node runs into the damage again and stops once more.
        }
    }

    /// <summary>Runs a requested rescue, or finishes an interrupted one.</summary>
    /// <exception cref="IOException">The rescue failed; the data is unchanged.</exception>
    public static void RunIfDue(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        if (!Directory.Exists(settings.Folder) && Directory.Exists(made))
            BusyFiles.MoveFolder(made, settings.Folder);
        else if (File.Exists(Path.Combine(settings.Folder, NoteName)))
            Run(settings);
    }

    /// <exception cref="IOException">The rescue failed; the data is unchanged.</exception>
    public static void Run(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        Remove(made);
        try
        {
            using var source = new RocksDatabase(settings with { IsReadOnly = true });
            using var target = new RocksDatabase(settings with { Folder = made, MustExist = false });
            new Salvage(source, target, settings).Run();
        }
        catch
        {
            // The partial copy may have filled the disk.
            Remove(made);
            throw;
        }

        var number = 1;
        while (Directory.Exists($"{settings.Folder}.damaged-{number}"))
            number++;
        BusyFiles.MoveFolder(settings.Folder, $"{settings.Folder}.damaged-{number}");
        BusyFiles.MoveFolder(made, settings.Folder);
        DiskSync.SyncFolder(Path.GetDirectoryName(settings.Folder)!);
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
            BusyFiles.DeleteFolder(folder);
    }
}
