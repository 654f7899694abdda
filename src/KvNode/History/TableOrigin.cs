using System.Text;
using KvNode.Storage;
using KvPlatform;

namespace KvNode.History;

/// <summary>
/// Records in the data folder which database table holds the node's entries. Without this record, a changed
/// configuration would silently start the node without its entries.
/// </summary>
internal static class TableOrigin
{
    private const string FileName = "postgres";

    /// <exception cref="EntryTableException">The folder's node keeps its entries in a database.</exception>
    public static void CheckFiles(string folder)
    {
        var recorded = Read(folder) is [.., var place] lines ? new TableName(lines[0], place) : null;
        StartGuard.Require(new ProviderFacts(folder, Configured: null, recorded, SqliteFile: null));
    }

    /// <summary>Checks the table against the folder's record, or records it on first use.</summary>
    /// <exception cref="EntryTableException">The folder's node keeps its entries in files or another table.</exception>
    public static void CheckPostgres(string folder, IEntryTable table)
    {
        var file = Path.GetFileName(Directory.EnumerateFiles(folder, "*.db").FirstOrDefault());
        var recorded = Read(folder) is [var id, .., var place] ? new TableName(id, place) : null;
        StartGuard.Require(new ProviderFacts(folder, new TableName(table.Id, table.Place), recorded, file));
        if (recorded is null)
            DiskSync.Replace(Path.Combine(folder, FileName), Encoding.UTF8.GetBytes($"{table.Id}\n{table.Place}\n"));
    }

    /// <summary>Returns no lines if the file is missing, or a crash has left it empty.</summary>
    private static string[] Read(string folder) =>
        Path.Combine(folder, FileName) is var file && File.Exists(file) ? File.ReadAllLines(file) : [];
}
