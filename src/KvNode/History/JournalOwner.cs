using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Sqlite;

namespace KvNode.History;

/// <summary>
/// Finds out whose events a folder's journal holds, so that the <see cref="StartChecks"/> can tell whether it belongs
/// to the state next to it.
/// </summary>
internal static class JournalOwner
{
    /// <summary>The connection's page cache, in bytes.</summary>
    private const long Cache = 1 << 20;

    /// <returns>The persistence ids with <see cref="JournalName.Prefix"/> in <c>journal.db</c>.</returns>
    /// <exception cref="EntryTableException">It cannot be read.</exception>
    public static IReadOnlyList<string> Names(string path)
    {
        using var journal = new SqliteSnapshot(path);
        return journal.Names();
    }

    /// <summary>Deletes the events of the state's earlier journals, which it holds, from <c>journal.db</c>.</summary>
    /// <param name="names">Those that have passed <see cref="CheckNames"/>.</param>
    /// <exception cref="EntryTableException">The file cannot be written.</exception>
    public static void DeleteEarlier(string path, IEnumerable<string> names, IDirectTable state)
    {
        using var file = new SqliteFile(path, Cache);
        foreach (var name in names.Where(name => name != state.Mark.Journal))
            Delete(file, name);
    }

    /// <exception cref="EntryTableException">The file is new, but the state has events from it.</exception>
    public static void CheckFile(string path, IDirectTable state, bool isNew) =>
        StartGuard.Require(new JournalFileFacts(path, isNew, new TableName(state.Id, state.Place), state.Mark));

    /// <param name="names">The journals that have events in the file.</param>
    /// <exception cref="EntryTableException">One of them is neither the state's journal nor an earlier one.</exception>
    public static void CheckNames(string path, IEnumerable<string> names, IDirectTable state)
    {
        foreach (var name in names)
            StartGuard.Require(new JournalNameFacts(path, name, new TableName(state.Id, state.Place), state.Mark));
    }

    /// <summary>Whether the history shows events that neither the state nor its journal has.</summary>
    /// <param name="highest">The last event of the state's journal.</param>
    public static bool LacksEvents(FolderHistory history, IDirectTable state, long highest)
    {
        var end = new JournalPosition(
            JournalName.NumberOf(state.Mark.Journal, state.Id), Math.Max(highest, state.Mark.SequenceNr));
        return history.Runs is [.., var run] && (history.Table != state.Id || end.IsBefore(run.Reached));
    }

    private static void Delete(SqliteFile file, string name)
    {
        using var query = file.Prepare("DELETE FROM journal WHERE persistence_id = ?");
        query.Bind(1, name);
        query.Run();
    }
}
