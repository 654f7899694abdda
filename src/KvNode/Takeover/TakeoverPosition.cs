using System.Globalization;
using System.Text;
using KvNode.Files;

namespace KvNode.Takeover;

/// <summary>How far a takeover has come, so that one that was interrupted goes on.</summary>
/// <param name="files">Of the data folder.</param>
/// <param name="source">Of what is taken over: when it has changed, all begins anew.</param>
internal sealed class TakeoverPosition(FolderFiles files, string source)
{
    /// <summary>Rows up to this number are in the state, durably.</summary>
    public long Row { get; private set; }

    /// <summary>Goes on where it was interrupted, or removes what there is of another source.</summary>
    public static TakeoverPosition Find(FolderFiles files, string source)
    {
        var position = new TakeoverPosition(files, source);
        if (File.Exists(files.Takeover) && Directory.Exists(files.State)
            && File.ReadAllLines(files.Takeover) is [var known, var row] && known == source)
        {
            position.Row = long.Parse(row, CultureInfo.InvariantCulture);
            return position;
        }

        // Nothing is written: the disk may be full.
        File.Delete(files.Takeover);
        if (Directory.Exists(files.State))
            Directory.Delete(files.State, recursive: true);
        DiskSync.SyncFolder(files.Folder);
        return position;
    }

    public void Save(long row)
    {
        var lines = string.Create(CultureInfo.InvariantCulture, $"{source}\n{row}\n");
        DiskSync.Replace(files.Takeover, Encoding.ASCII.GetBytes(lines));
        Row = row;
    }
}
