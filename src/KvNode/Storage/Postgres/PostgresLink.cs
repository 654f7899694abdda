namespace KvNode.Storage.Postgres;

/// <summary>The index's connection. It commits synchronously, and is opened on first use and after a failure.</summary>
internal sealed class PostgresLink(PostgresTableSettings settings) : IDisposable
{
    private readonly Lock _gate = new();
    private PostgresSession? _session;
    private bool _isDisposed;

    /// <exception cref="EntryTableException">The work has failed; a write may still have been committed.</exception>
    public T Run<T>(Func<PostgresSession, T> work)
    {
        lock (_gate)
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
                        Prepare(session);
                    return work(session);
                });
            }
            catch (EntryTableException)
            {
                _session = null;
                session.Dispose();
                throw;
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _session?.Dispose();
        }
    }

    private static void Prepare(PostgresSession session)
    {
        // The planner would scan a table of middling size for each batch, at three times the cost of its lookups.
        session.Execute("SET enable_seqscan = off");
        session.Execute("SET enable_bitmapscan = off");
        // Version 11 lacks this setting, and decides by itself whether to plan each batch anew.
        if (session.Connection.PostgreSqlVersion.Major >= 12)
            session.Execute("SET plan_cache_mode = force_generic_plan");
        // Scans that have no alternative now look costly enough to be compiled.
        session.Execute("SET jit = off");
    }
}
