using KvNode.History;

namespace KvNode.MultiNode.Support;

/// <summary>Does to data folders what operators and snapshots do.</summary>
internal static class Folders
{
    /// <summary>Copies the folder of a node that is stopped or idle.</summary>
    /// <returns>The copy.</returns>
    public static string Snapshot(this TestNode node, string name = "copy")
    {
        var copy = $"{node.DataFolder}.{name}";
        Copy(node.DataFolder, copy);
        return copy;
    }

    /// <summary>Replaces the whole folder of a stopped node.</summary>
    public static void PutBack(this TestNode node, string copy)
    {
        node.Empty();
        Copy(copy, node.DataFolder);
    }

    /// <summary>Replaces the files and folders that match; deletes them if there is no copy.</summary>
    public static void PutBack(this TestNode node, string? copy, params string[] patterns)
    {
        foreach (var pattern in patterns)
        {
            Array.ForEach(Directory.GetFiles(node.DataFolder, pattern), File.Delete);
            Array.ForEach(Directory.GetDirectories(node.DataFolder, pattern), path => Directory.Delete(path, true));
            if (copy is not null)
                Copy(copy, node.DataFolder, pattern);
        }
    }

    public static void Empty(this TestNode node) => Directory.Delete(node.DataFolder, recursive: true);

    /// <summary>Whether the node's own ring shows that it has lost data.</summary>
    public static bool HasLostData(this TestNode node) =>
        node.Host.Replication.Ring.State!.Find(node.Address)!.HasLostData;

    /// <summary>Returns when the node has saved the present run of its peer.</summary>
    public static Task SavesRunOf(this TestNode node, TestNode peer) => Eventually.Holds(
        () => Task.FromResult((Seen: HistoryOf(node).Peers.GetValueOrDefault(peer.Address), HistoryOf(peer).Runs)),
        saved => saved.Seen?.Run == saved.Runs[^1].Began,
        $"{node.Address} has saved the run of {peer.Address}",
        Repairs.Patience);

    public static FolderHistory HistoryOf(this TestNode node) =>
        HistoryText.Read(new HistoryFile(Path.Combine(node.DataFolder, "history")).Load());

    private static void Copy(string from, string to, string pattern = "*")
    {
        Directory.CreateDirectory(to);
        // A running node holds its locks, and a file that ends with "new" is about to be renamed.
        foreach (var file in Directory.GetFiles(from, pattern)
            .Where(file => Path.GetFileName(file) is not ("lock" or "LOCK") && Path.GetExtension(file) != ".new"))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.GetDirectories(from, pattern))
            Copy(folder, Path.Combine(to, Path.GetFileName(folder)));
    }
}
