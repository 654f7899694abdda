using System.Data;

namespace KvNode.Storage.Postgres;

/// <summary>
/// A connection that is kept between uses. It is opened on first use and after a failure. A restart of the server, an
/// idle timeout or an operator may end it at any time, which only its next use shows; that use then gets a new one.
/// So does a use that finds the connection read-only, or left behind on a former primary.
/// </summary>
/// <param name="settings">Their lock, if they have one, admits each connection.</param>
/// <param name="prepare">Runs first on each connection.</param>
internal sealed class PostgresLink(PostgresTableSettings settings, Action<PostgresSession>? prepare = null)
    : IDisposable
{
    private readonly Lock _gate = new();
    private PostgresSession? _session;
    private bool _isDisposed;

    /// <exception cref="EntryTableException">The database cannot be reached, or refuses the user.</exception>
    public void Open() => Run(static _ => true);

    /// <param name="work">May run twice, and reach the server at any later time, so it must change no table.</param>
    /// <exception cref="EntryTableException">The work has failed.</exception>
    public T Run<T>(Func<PostgresSession, T> work)
    {
        lock (_gate)
        {
            // A scan uses the connection after its call, and may have seen it break.
            if (_session is { Connection.State: ConnectionState.Closed } or { IsLeftBehind: true })
                Close();
            var wasOpen = _session is not null;
            try
            {
                return RunOnce(work);
            }
            catch (EntryTableException e) when (wasOpen && PostgresFailure.NeedsNewConnection(e))
            {
                return RunOnce(work);
            }
        }
    }

    /// <summary>
    /// Runs the work in a <see cref="PostgresCommit"/>, whose last step is never repeated. So the work takes effect at
    /// most once, and a statement that is delayed past its timeout changes nothing.
    /// </summary>
    /// <exception cref="EntryTableException">The work has failed, but may still have been committed.</exception>
    public T Commit<T>(Func<PostgresSession, T> work)
    {
        lock (_gate)
        {
            // A failure closes the connection, and with it the transaction.
            var (prepared, result) = Run(session =>
            {
                var commit = new PostgresCommit(session, settings.Primary);
                return (commit, commit.Prepare(work));
            });
            return RunOnce(_ =>
            {
                prepared.Complete();
                return result;
            });
        }
    }

    /// <inheritdoc cref="Commit{T}"/>
    public void Commit(params string[] statements) => Commit(session =>
    {
        Array.ForEach(statements, session.Execute);
        return true;
    });

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            Close();
        }
    }

    private T RunOnce<T>(Func<PostgresSession, T> work)
    {
        if (_isDisposed)
            throw new EntryTableException($"the table in the schema {settings.Schema} is closed");
        var isNew = _session is null;
        var session = _session ??= PostgresSession.ToWrite(settings);
        try
        {
            return PostgresFailure.Wrap(session.Place, () =>
            {
                if (isNew)
                    prepare?.Invoke(session);
                return work(session);
            });
        }
        catch (Exception e) when (e is not EntryDamagedException)
        {
            Close();
            throw;
        }
    }

    private void Close()
    {
        _session?.Dispose();
        _session = null;
    }
}
