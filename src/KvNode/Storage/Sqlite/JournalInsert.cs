using System.Data.Common;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal.Types;
using LinqToDB;
using LinqToDB.Data;

namespace KvNode.Storage.Sqlite;

/// <summary>
/// An open connection with a prepared INSERT into the journal's table, for one thread at a time. Unlike a
/// <see cref="SqliteFile"/>, it has the plugin's connection string and pragmas, so the two cannot differ in durability.
/// </summary>
internal sealed class JournalInsert : IDisposable
{
    private readonly DataConnection _database;
    private readonly DbCommand _command;
    private readonly List<(string Name, Func<JournalRow, object?> ValueOf)> _columns;

    /// <exception cref="DbException">The database cannot be opened.</exception>
    public JournalInsert(DataOptions options, EventJournalTableConfig table)
    {
        _columns = ColumnsOf(table);
        _database = new DataConnection(options);
        try
        {
            _command = _database.OpenDbConnection().CreateCommand();
        }
        catch
        {
            _database.Dispose();
            throw;
        }

        var parameters = _columns.Select((_, index) => $"@p{index}").ToList();
        var names = string.Join(", ", _columns.Select(column => Quoted(column.Name)));
        _command.CommandText = $"INSERT INTO {Quoted(table.Name)} ({names}) VALUES ({string.Join(", ", parameters)})";
        foreach (var name in parameters)
        {
            var parameter = _command.CreateParameter();
            parameter.ParameterName = name;
            _command.Parameters.Add(parameter);
        }
    }

    /// <summary>Commits all rows or none.</summary>
    /// <exception cref="DbException">The commit has failed.</exception>
    public void Run(IReadOnlyList<JournalRow> rows)
    {
        // A single statement is a transaction of its own.
        using var transaction = rows.Count > 1 ? _command.Connection!.BeginTransaction() : null;
        _command.Transaction = transaction;
        foreach (var row in rows)
        {
            for (var i = 0; i < _columns.Count; i++)
                _command.Parameters[i].Value = _columns[i].ValueOf(row) ?? DBNull.Value;
            _command.ExecuteNonQuery();
        }

        transaction?.Commit();
    }

    public void Dispose()
    {
        _command.Dispose();
        _database.Dispose();
    }

    private static List<(string, Func<JournalRow, object?>)> ColumnsOf(EventJournalTableConfig table)
    {
        var names = table.ColumnNames;
        List<(string, Func<JournalRow, object?>)> columns =
        [
            (names.Created, row => row.Timestamp),
            (names.Deleted, row => row.Deleted),
            (names.PersistenceId, row => row.PersistenceId),
            (names.SequenceNumber, row => row.SequenceNumber),
            (names.Message, row => row.Message),
            (names.Tags, row => row.Tags),
            (names.Manifest, row => row.Manifest),
            (names.Identifier, row => row.Identifier),
        ];
        if (table.UseWriterUuidColumn)
            columns.Add((names.WriterUuid, row => row.WriterUuid));
        return columns;
    }

    private static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
