using System.Globalization;
using System.Text;
using KvNode.Files;
using KvPlatform;

namespace KvNode.Migration;

/// <summary>Records the progress of a migration, so that it can resume after an interruption.</summary>
/// <param name="source">A fingerprint of the old data. If it changes, the migration starts over.</param>
internal sealed class MigrationPosition(FolderFiles files, string source)
{
    /// <summary>The number of the last row that is durable in the state.</summary>
    public long Row { get; private set; }

    /// <summary>Loads the saved position. If there is none for this source, deletes any partial state.</summary>
    public static MigrationPosition ResumeOrReset(FolderFiles files, string source)
    {
        var position = new MigrationPosition(files, source);
        if (File.Exists(files.Migration) && Directory.Exists(files.State)
            && File.ReadAllLines(files.Migration) is [var known, var row] && known == source)
        {
            position.Row = long.Parse(row, CultureInfo.InvariantCulture);
            return position;
        }

        // Write nothing here, because the disk may be full.
        BusyFiles.Delete(files.Migration);
        if (Directory.Exists(files.State))
            BusyFiles.DeleteFolder(files.State);
        DiskSync.SyncFolder(files.Folder);
        return position;
    }

    public void Save(long row)
    {
        var lines = string.Create(CultureInfo.InvariantCulture, $"{source}\n{row}\n");
        DiskSync.Replace(files.Migration, Encoding.ASCII.GetBytes(lines));
        Row = row;
    }
}
