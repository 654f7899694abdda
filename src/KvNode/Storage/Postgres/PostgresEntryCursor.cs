using System.Data;
using KvNode.Storage.Tables;
using Npgsql;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Scans rows with keyset pagination, in one transaction that sees one snapshot. Each page is streamed row by row, so
/// large values do not pile up in memory.
/// </summary>
internal sealed class PostgresEntryCursor(PostgresLink link, Key from, Key? to) : ISeekingCursor
{
    /// <summary>Rows per page. Kept small, because an abandoned scan must read the rest of its page.</summary>
    private const int Page = 64;

    /// <summary>For the same reason, a page also ends with the row that brings it to this many bytes.</summary>
    private const int PageBytes = 256 << 10;

    /// <summary>Rows of the first page after a seek, which the next seek is likely to abandon.</summary>
    private const int ShortPage = 4;

    /// <summary>Null before the first page. Later ones need its snapshot, so they take no new connection.</summary>
    private PostgresSession? _session;

    private NpgsqlTransaction? _transaction;
    private ReadOnlyMemory<byte> _from = from.Utf8;
    private bool _excludesFrom;
    private NpgsqlCommand? _command;
    private NpgsqlDataReader? _rows;
    private int _read;
    private long _bytes;
    private int _asked;
    private bool _hasSought;
    private bool _ended;

    /// <summary>
    /// Whether the server adds up the sizes of a page's rows. That costs it half as much again for small rows, so it
    /// begins only once the scan has met a large one.
    /// </summary>
    private bool _countsBytes;

    public Entry? Next()
    {
        var session = _session ??= link.Run(Begin);
        return PostgresFailure.Wrap(session.Place, () => NextRow(session));
    }

    public void Seek(Key key) => (_from, _excludesFrom, _hasSought) = (key.Utf8, false, true);

    public void Dispose()
    {
        try
        {
            ClosePage();
            _transaction?.Dispose();
        }
        catch (NpgsqlException)
        {
            // The transaction ended with the lost connection. The reader's next call reports the failure.
        }
    }

    private PostgresSession Begin(PostgresSession session)
    {
        var transaction = session.Begin(IsolationLevel.RepeatableRead);
        _rows = OpenPage(session);
        _transaction = transaction;
        return session;
    }

    private Entry? NextRow(PostgresSession session)
    {
        if (_hasSought)
            ClosePage();
        while (!_ended)
        {
            var rows = _rows ??= OpenPage(session);
            if (!rows.Read())
            {
                _ended = _read < _asked && _bytes < PageBytes;
            }
            else if (rows.IsDBNull(2))
            {
                _countsBytes = true;
            }
            else
            {
                _read++;
                _bytes = _countsBytes ? rows.GetInt64(4) : 0;
                // Advance before decoding, so that a damaged row is not read again.
                _from = rows.GetFieldValue<byte[]>(0);
                _excludesFrom = true;
                return PostgresEntryReader.EntryOf(rows, session.Place);
            }

            ClosePage();
        }

        return null;
    }

    private NpgsqlDataReader OpenPage(PostgresSession session)
    {
        _read = 0;
        _bytes = 0;
        _asked = _hasSought ? ShortPage : Page;
        _hasSought = false;
        var start = _excludesFrom ? "key > $1" : "key >= $1";
        _command = to is null
            ? session.Command(PageOf(start), Value(_from))
            : session.Command(PageOf($"{start} AND key < $2"), Value(_from), Value(to.Utf8));
        return _command.ExecuteReader();
    }

    private void ClosePage()
    {
        _rows?.Dispose();
        _command?.Dispose();
        _rows = null;
        _command = null;
    }

    private string PageOf(string where) => _countsBytes ? CountedPageOf(where) : SmallRowsOf(where);

    /// <summary>A large row comes without its stored form, whose length the server knows without reading it.</summary>
    private string SmallRowsOf(string where) =>
        $"""
        SELECT key, version, CASE WHEN octet_length(stored) <= {PageBytes / Page} THEN stored END, checksum
        FROM entry WHERE {where} ORDER BY key LIMIT {_asked}
        """;

    private string CountedPageOf(string where) =>
        $"""
        SELECT * FROM (
            SELECT {PostgresEntryReader.Columns},
                sum(octet_length(stored)) OVER (ORDER BY key ROWS UNBOUNDED PRECEDING) AS bytes
            FROM entry WHERE {where} ORDER BY key LIMIT {_asked}) page
        WHERE bytes - octet_length(stored) < {PageBytes} ORDER BY key
        """;
}
