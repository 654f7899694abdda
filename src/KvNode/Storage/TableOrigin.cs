using System.Text;
using KvNode.Files;

namespace KvNode.Storage;

/// <summary>
/// Records in the data folder which database table holds the node's entries. Without this record, a changed
/// configuration would silently start the node without its entries.
/// </summary>
internal static class TableOrigin
{
    private const string FileName = "postgres";

    /// <exception cref="EntryTableException">The folder's node keeps its entries in a database.</exception>
    public static void OfFiles(string folder)
    {
        if (Read(folder) is [.., var place])
        {
            throw new EntryTableException(
                $"the data folder {folder} belongs to a node that stores its entries in {place}: set "
                + "kv.storage.provider = postgres, or give the node an empty data folder and let the replicas refill "
                + "it");
        }
    }

    /// <summary>Checks the table against the folder's record, or records it on first use.</summary>
    /// <exception cref="EntryTableException">The folder's node keeps its entries in files or another table.</exception>
    public static void OfPostgres(string folder, IEntryTable table)
    {
        if (Directory.EnumerateFiles(folder, "*.db").FirstOrDefault() is { } other)
        {
            throw new EntryTableException(
                $"the data folder {folder} belongs to a node that stores its entries in files "
                + $"({Path.GetFileName(other)}): set kv.storage.provider = sqlite, or give the node an empty data "
                + "folder and let the replicas refill it");
        }

        if (Read(folder) is not [var id, .., var place])
            DiskSync.Replace(Path.Combine(folder, FileName), Encoding.UTF8.GetBytes($"{table.Id}\n{table.Place}\n"));
        else if (id != table.Id)
        {
            throw new EntryTableException(
                $"the data folder {folder} belongs to table {id} of {place}, but {table.Place} holds table {table.Id}: "
                + "restore the original table, or give the node an empty data folder and let the replicas refill it");
        }
    }

    /// <summary>Returns no lines if the file is missing, or a crash has left it empty.</summary>
    private static string[] Read(string folder) =>
        Path.Combine(folder, FileName) is var file && File.Exists(file) ? File.ReadAllLines(file) : [];
}
