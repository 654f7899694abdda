using KvNode.Files;
using KvNode.Replica.Journaling;
using KvNode.Storage.Stores;

namespace KvNode.History;

/// <summary>The history in a file of its own, as the text that <see cref="HistoryText"/> describes.</summary>
internal sealed class HistoryFile(string path) : CheckedFile(
    path,
    "it records how far this node's data has advanced. Move it aside: a node with peers is then refilled from them"),
    IHistoryStore
{
    /// <summary>
    /// Makes the next start demand a journal that reaches this far, if the file describes that table. A copy of a data
    /// folder agrees with its own history, and would otherwise pass for complete. The rest of the history stays as
    /// it is, since it describes the files beside it.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read or saved.</exception>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public void RequireJournalUpTo(string table, JournalPosition end)
    {
        if (HistoryText.Read(Load()) is { Runs.IsEmpty: false } found && found.Table == table)
            Save(found.Reach(end).ToString());
    }
}
