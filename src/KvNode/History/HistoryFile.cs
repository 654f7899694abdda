using KvNode.Files;
using KvNode.Replica.Journaling;
using KvNode.Storage.Stores;

namespace KvNode.History;

/// <summary>The history in a file of its own, as the text that <see cref="HistoryText"/> describes.</summary>
internal sealed class HistoryFile(string path) : CheckedFile(
    path,
    "it records how far this node's data has advanced. Move it aside: a node with peers is then refilled from them"),
    ITextStore
{
    /// <summary>
    /// Makes the next start require a journal that reaches this position, if the file describes this table. This is for
    /// a copy that has replaced the data folder of a running node: the copy agrees with its own history, and would
    /// otherwise pass for complete. The rest of the history stays, since it describes the copy's files.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read or saved.</exception>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public void RequireJournalUpTo(string table, JournalPosition end)
    {
        if (HistoryText.Read(Load()) is { Runs.IsEmpty: false } found && found.Table == table)
            Save(found.Reach(end).ToString());
    }
}
