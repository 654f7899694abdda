using System.Data;
using KvMessages;
using Npgsql;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Scans rows with keyset pagination, in one transaction that sees one snapshot. Each page is streamed row by row, so
/// large values do not pile up in memory.
/// </summary>
internal sealed class PostgresEntryCursor : IEntryCursor
{
    /// <summary>Rows per page. Kept small, because an abandoned scan must read the rest of its page.</summary>
    private const int Page = 64;

    private readonly PostgresSession _session;
    private readonly NpgsqlTransaction _transaction;
    private readonly Key? _to;
    private ReadOnlyMemory<byte> _from;
    private bool _excludesFrom;
    private NpgsqlCommand? _command;
    private NpgsqlDataReader? _rows;
    private int _read;
    private bool _ended;

    public PostgresEntryCursor(PostgresSession session, Key from, Key? to)
    {
        _session = session;
        _from = from.Utf8;
        _to = to;
        _transaction = PostgresFailure.Wrap(session.Place, () => session.Begin(IsolationLevel.RepeatableRead));
    }

    public Entry? Next() => PostgresFailure.Wrap(_session.Place, NextRow);

    public void Dispose()
    {
        try
        {
            ClosePage();
            _transaction.Dispose();
        }
        catch (NpgsqlException)
        {
            // The transaction ended with the lost connection. The reader's next call reports the failure.
        }
    }

    private Entry? NextRow()
    {
        while (!_ended)
        {
            var rows = _rows ??= OpenPage();
            if (rows.Read())
            {
                _read++;
                // Advance before decoding, so that a damaged row is not read again.
                _from = rows.GetFieldValue<byte[]>(0);
                _excludesFrom = true;
                return PostgresEntryReader.EntryOf(rows, _session.Place);
            }

            _ended = _read < Page;
            ClosePage();
        }

        return null;
    }

    private NpgsqlDataReader OpenPage()
    {
        _read = 0;
        var from = _excludesFrom ? "key > $1" : "key >= $1";
        _command = _to is null
            ? _session.Command(PageOf(from), Value(_from))
            : _session.Command(PageOf($"{from} AND key < $2"), Value(_from), Value(_to.Utf8));
        return _command.ExecuteReader();
    }

    private void ClosePage()
    {
        _rows?.Dispose();
        _command?.Dispose();
        _rows = null;
        _command = null;
    }

    private static string PageOf(string where) =>
        $"SELECT {PostgresEntryReader.Columns} FROM entry WHERE {where} ORDER BY key LIMIT {Page}";
}
