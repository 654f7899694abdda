using System.Security.Cryptography;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Lets one node at a time write to a schema. Two nodes would each trim events that only the other has read.
/// </summary>
/// <remarks>
/// An advisory lock alone ends with its connection, as at a restart of the server, so it comes with a fencing token:
/// <list type="bullet">
/// <item>A starting node takes the lock exclusively, and stores a random token in the table <c>meta</c>.</item>
/// <item>Each connection that writes first takes the lock shared, and then checks the token.</item>
/// </list>
/// So the token cannot change while such a connection is open, and after a change the former owner cannot open one.
/// Nor can a statement of an earlier run land after a start, which waits for the end of that statement's connection.
/// </remarks>
internal sealed class PostgresLock : IDisposable
{
    private const string Advice = "give each node a schema of its own (kv.storage.postgres.schema)";

    private const int TokenLength = 32;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly string _token = RandomNumberGenerator.GetHexString(TokenLength);
    private readonly PostgresPrimary _primary;
    private readonly string _meta;
    private readonly string _place;
    private readonly TimeSpan _timeout;

    /// <summary>Holds the lock while no other connection is open.</summary>
    private readonly PostgresLink _link;

    /// <summary>Null before <see cref="Take"/>.</summary>
    private long? _key;

    private volatile bool _isOwner;
    private volatile bool _isLost;

    /// <param name="timeout">How long a start waits for the lock: the server needs time to notice a dead
    /// holder.</param>
    public PostgresLock(PostgresTableSettings settings, TimeSpan timeout)
    {
        _meta = $"{PostgresSession.Quoted(settings.Schema)}.meta";
        _primary = new PostgresPrimary(_meta);
        Settings = settings with { Primary = _primary };
        _timeout = timeout;
        _place = PostgresSession.PlaceOf(settings);
        _link = new PostgresLink(Settings, session =>
        {
            // Only the first connection may take the lock exclusively and store the token.
            if (_key is not null)
                Admit(session.Connection);
        });
    }

    public PostgresTableSettings Settings { get; }

    /// <summary>Shared by the schema's journal and its tables.</summary>
    public PostgresJournalLoss JournalLoss { get; } = new();

    /// <summary>Takes the lock exclusively. Connections are admitted only after <see cref="Claim"/>.</summary>
    /// <param name="id">The id of the schema's entry table.</param>
    /// <exception cref="EntryTableException">Another node holds the lock.</exception>
    public void Take(string id) => _link.Run(session =>
    {
        session.Execute(PostgresSession.NoticeDeadClient);
        using var hash = session.Command(
            "SELECT hashtextextended($1, 0)", new NpgsqlParameter { Value = $"akka-kv {id}" });
        _key = (long)hash.ExecuteScalar()!;
        // A request that waits in the lock's queue would keep the owner from opening connections.
        for (var waited = TimeSpan.Zero; !Call(session.Connection, "pg_try_advisory_lock"); waited += Pause)
        {
            if (waited >= _timeout)
                throw new EntryTableException($"another node is using {_place}: {Advice}");
            session.Execute($"SELECT pg_sleep({Pause.Milliseconds} / 1000.0)");
        }

        return true;
    });

    /// <summary>Makes this node the owner, which fences the former one off. Called after <see cref="Take"/>.</summary>
    /// <exception cref="EntryTableException">The server refuses the write, or the lock is lost again.</exception>
    public void Claim()
    {
        _link.Commit(
            $"INSERT INTO meta VALUES ('owner', '{_token}') ON CONFLICT (name) DO UPDATE SET value = excluded.value");
        _link.Run(session =>
        {
            // A session's own locks never conflict.
            Call(session.Connection, "pg_try_advisory_lock_shared");
            Call(session.Connection, "pg_advisory_unlock");
            return _isOwner = true;
        });
    }

    /// <summary>Lets a new connection write for as long as it stays open.</summary>
    /// <exception cref="TableStoppedException">Another node has taken the schema.</exception>
    /// <exception cref="EntryTableException">The server cannot be reached.</exception>
    public void Admit(NpgsqlConnection connection) => PostgresFailure.Wrap(_place, () =>
    {
        ThrowUnlessOwner();
        using var command = new NpgsqlCommand(PostgresSession.NoticeDeadClient, connection);
        command.ExecuteNonQuery();
        if (!Call(connection, "pg_try_advisory_lock_shared"))
            throw Lose();
        CheckToken(connection);
        return true;
    });

    /// <summary>
    /// Checks that the lock is held, and takes it again if its connection has ended. A server that has become read-only
    /// may have been demoted, so the lock there is given up, and the next call looks for the primary.
    /// </summary>
    /// <inheritdoc cref="Admit" path="/exception"/>
    public void Renew() => Run(session =>
    {
        _primary.Accept(session.Connection, session.Server);
        CheckToken(session.Connection);
        return true;
    });

    /// <summary>Makes one synchronous commit. The server has one log, so this syncs all earlier commits too.</summary>
    /// <inheritdoc cref="Admit" path="/exception"/>
    public void Sync()
    {
        ThrowUnlessOwner();
        _link.Commit();
    }

    /// <summary>Names the server's settings that let a loss of power take synced commits; empty if none does.</summary>
    /// <inheritdoc cref="Admit" path="/exception"/>
    public string UnsafeSettings() => Run(static session => session.Text(
        """
        SELECT string_agg(name || ' = off', ' and ') FROM unnest(ARRAY['fsync', 'full_page_writes']) AS name
        WHERE current_setting(name) = 'off'
        """)) ?? "";

    /// <summary>Uses the lock's own connection.</summary>
    /// <inheritdoc cref="PostgresLink.Run" path="/param"/>
    /// <inheritdoc cref="Admit" path="/exception"/>
    public T Run<T>(Func<PostgresSession, T> work)
    {
        ThrowUnlessOwner();
        return _link.Run(work);
    }

    public void Dispose()
    {
        _isOwner = false;
        _link.Dispose();
    }

    private bool Call(NpgsqlConnection connection, string function)
    {
        using var command = new NpgsqlCommand($"SELECT {function}($1)", connection);
        command.Parameters.Add(PostgresSession.Value(_key!.Value));
        return (bool)command.ExecuteScalar()!;
    }

    private void CheckToken(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand($"SELECT value FROM {_meta} WHERE name = 'owner'", connection);
        if (!_token.Equals(command.ExecuteScalar()))
            throw Lose();
    }

    private void ThrowUnlessOwner()
    {
        if (_isLost)
            throw Lose();
        if (!_isOwner)
            throw new EntryTableException($"this node does not hold the lock on {_place}");
    }

    /// <summary>The loss is final: this node's memory lacks whatever the other one has written.</summary>
    private TableStoppedException Lose()
    {
        _isLost = true;
        return new TableStoppedException(
            $"another node has taken {_place} while this one was disconnected, or the database was restored: {Advice}");
    }
}
