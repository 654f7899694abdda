using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace KvCluster.Tests.Crash;

/// <summary>
/// What a node that does not run any more has in its data folder. Looks at a copy: opening a database already changes
/// what a crash has left of it.
/// </summary>
internal sealed class StoppedFolder
{
    private readonly List<JournalEvent> _journal = [];
    private readonly StoppedState _state;
    private readonly HashSet<string> _values;

    static StoppedFolder() => Batteries_V2.Init();

    private StoppedFolder(string dataFolder, string copy)
    {
        if (Journals.Of(dataFolder) == Journals.Segments)
            _journal.AddRange(StoredExtent.EventsOf(dataFolder));
        else
            ReadSqlite(Path.Combine(copy, "journal.db"));
        _state = StoppedState.Of(Path.Combine(copy, "state"));
        _values = [.. _journal.SelectMany(journaled => journaled.Values)];
    }

    /// <summary>Files in the state's folder that it does not need: one was being written, or was in use.</summary>
    public IReadOnlyList<string> UnknownFiles => _state.UnknownFiles;

    public static StoppedFolder Of(string dataFolder)
    {
        using var copy = new TestFolder();
        var state = Directory.CreateDirectory(Path.Combine(copy.Path, "state")).FullName;
        foreach (var file in Directory.GetFiles(dataFolder, "journal.db*"))
            File.Copy(file, Path.Combine(copy.Path, Path.GetFileName(file)));
        if (Directory.Exists(Path.Combine(dataFolder, "state")))
        {
            foreach (var file in Directory.GetFiles(Path.Combine(dataFolder, "state")))
                File.Copy(file, Path.Combine(state, Path.GetFileName(file)));
        }

        return new StoppedFolder(dataFolder, copy.Path);
    }

    /// <summary>In the middle of what a flush and the trimming after it were.</summary>
    public CrashSteps StepsOfFlush()
    {
        var steps = UnknownFiles.Count > 0 ? CrashSteps.InFlush : CrashSteps.None;
        foreach (var journaled in _journal.Where(journaled => journaled.Journal == _state.Journal))
        {
            if (journaled.SequenceNr > _state.SequenceNr)
                steps |= CrashSteps.BeforeFlush;
            // In SQLite the last event stays for ever: the journal knows its next number by it.
            else if (journaled.SequenceNr < _journal[^1].SequenceNr)
                steps |= CrashSteps.BeforeTrim;
        }

        return steps;
    }

    public bool JournalHas(string value) => _values.Contains(value);

    private void ReadSqlite(string path)
    {
        // A node that was killed while it started may have made no tables yet.
        if (!File.Exists(path))
            return;
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ConnectionString);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT count(*) FROM sqlite_master WHERE name = 'journal'";
        if ((long)command.ExecuteScalar()! == 0)
            return;
        command.CommandText =
            "SELECT persistence_id, sequence_number, message FROM journal WHERE deleted = 0 ORDER BY sequence_number";
        using var row = command.ExecuteReader();
        while (row.Read())
            _journal.Add(JournalEvent.Parse(row.GetString(0), row.GetInt64(1), (byte[])row.GetValue(2)));
    }
}
