using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Sqlite;

namespace KvNode.History;

/// <summary>
/// Finds out whose events <c>journal.db</c> holds, so that the <see cref="StartChecks"/> can tell whether it belongs to
/// the state next to it.
/// </summary>
internal static class JournalOwner
{
    /// <summary>The connection's page cache, in bytes.</summary>
    private const long Cache = 1 << 20;

    /// <returns>The persistence ids with <see cref="JournalName.Prefix"/> that have events in the file.</returns>
    /// <exception cref="EntryTableException">It cannot be read.</exception>
    public static IReadOnlyList<string> Names(string path)
    {
        using var file = new SqliteFile(path, Cache);
        return Names(file);
    }

    /// <summary>
    /// Checks that the journal file belongs to the state. Then deletes the events of the state's earlier journals,
    /// which the state already holds.
    /// </summary>
    /// <param name="path">The journal file.</param>
    /// <param name="isNew">Whether the file has just been created.</param>
    /// <exception cref="EntryTableException">The journal and the state do not belong together.</exception>
    public static void Check(string path, IDirectTable state, bool isNew)
    {
        var checkpoint = state.Mark;
        CheckFile(path, state, isNew);
        using var file = new SqliteFile(path, Cache);
        var names = Names(file);
        CheckNames(path, names, state);
        foreach (var name in names.Where(name => name != checkpoint.Journal))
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

    /// <inheritdoc cref="Names(string)"/>
    public static IReadOnlyList<string> Names(SqliteFile file)
    {
        var names = new List<string>();
        if (file.Text("SELECT name FROM sqlite_master WHERE name = 'journal'") is null)
            return names;
        using var query = file.Prepare(
            $"SELECT DISTINCT persistence_id FROM journal WHERE persistence_id GLOB '{JournalName.Prefix}*'");
        while (query.Step())
            names.Add(query.Text(0));
        return names;
    }

    private static void Delete(SqliteFile file, string name)
    {
        using var query = file.Prepare("DELETE FROM journal WHERE persistence_id = ?");
        query.Bind(1, name);
        query.Run();
    }
}
