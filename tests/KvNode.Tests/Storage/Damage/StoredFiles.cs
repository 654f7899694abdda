using Microsoft.Data.Sqlite;

namespace KvNode.Tests.Storage.Damage;

/// <summary>The files of a data folder, seen from outside.</summary>
internal sealed class StoredFiles(string path)
{
    public string Path(string file) => System.IO.Path.Combine(path, file);

    /// <summary>Names of files; those of the state with its folder.</summary>
    /// <param name="pattern">As <c>state/*.sst</c>.</param>
    public IReadOnlyList<string> Find(string pattern)
    {
        var folder = System.IO.Path.GetDirectoryName(pattern)!;
        return
        [
            .. Directory.GetFiles(Path(folder), System.IO.Path.GetFileName(pattern))
                .Select(file => System.IO.Path.Combine(folder, System.IO.Path.GetFileName(file))).Order(),
        ];
    }

    public void CopyTo(string target)
    {
        // SQLite makes the others anew, and a lock is a lock only while a process holds it. A running node may
        // rename a ".new" file at any moment.
        foreach (var file in Directory.GetFiles(path, "*", SearchOption.AllDirectories)
            .Where(file => System.IO.Path.GetFileName(file) is not ("lock" or "LOCK" or "reserve"))
            .Where(file => !file.EndsWith("-shm") && !file.EndsWith(".new")))
        {
            var copy = System.IO.Path.Combine(target, System.IO.Path.GetRelativePath(path, file));
            Directory.CreateDirectory(System.IO.Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    /// <summary>In the journal, save for the last one, by which it knows its next number.</summary>
    public long Events() => (long)Ask("SELECT count(*) - 1 FROM journal").Single();

    /// <summary>Number of the last event.</summary>
    public long LastEvent() => (long)Ask("SELECT ifnull(max(sequence_number), 0) FROM journal").Single();

    /// <summary>The persistence ids of all journals there.</summary>
    public IReadOnlyList<string> Journals() =>
        [.. Ask("SELECT DISTINCT persistence_id FROM journal").Cast<string>()];

    /// <summary>To a database that somebody else opens, too.</summary>
    public static string ConnectionTo(string database) =>
        new SqliteConnectionStringBuilder { DataSource = database, Pooling = false }.ConnectionString;

    private SqliteConnection Open()
    {
        var connection = new SqliteConnection(ConnectionTo(Path("journal.db")));
        connection.Open();
        return connection;
    }

    private List<object> Ask(string query)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = query;
        using var row = command.ExecuteReader();
        var answers = new List<object>();
        while (row.Read())
            answers.Add(row.GetValue(0));
        return answers;
    }
}
