using KvNode.Storage.Trees;

namespace KvNode.Storage.Postgres;

/// <summary>The entry table in a PostgreSQL schema, which also holds the node's journal.</summary>
public sealed class PostgresEntryTable : IEntryTable
{
    private readonly PostgresTableSettings _settings;
    private readonly bool _hasIndex;
    private volatile TableSize _size;

    /// <summary>Null until a state keeps the index current.</summary>
    private volatile PostgresLink? _indexLink;

    private PostgresEntryTable(PostgresTableSettings settings, PostgresSession session)
    {
        _settings = settings;
        Place = session.Place;
        Id = PostgresSchema.ReadId(session);
        Marks = PostgresSchema.ReadMarks(session);
        _hasIndex = PostgresIndexSchema.TryCreate(session);
        _size = PostgresSchema.Measure(session);
    }

    public string Id { get; }

    public string Place { get; }

    public IReadOnlyList<FlushMark> Marks { get; }

    /// <summary>Opens the table, creating the schema and tables if necessary. The database must exist.</summary>
    /// <exception cref="EntryTableException">The database cannot be reached or used, or has another
    /// format.</exception>
    public static PostgresEntryTable Open(PostgresTableSettings settings)
    {
        using var link = new PostgresLink(settings with { Lock = null });
        var id = link.Run(session =>
        {
            PostgresSchema.CreateOrCheck(session, settings.Schema);
            return PostgresSchema.ReadId(session);
        });
        // The former owner may flush until it has released the lock, so the checkpoints are read afterwards.
        settings.Lock?.Take(id);
        return link.Run(session => new PostgresEntryTable(settings, session));
    }

    public TableSize Size => _size;

    public bool CanPurge => true;

    public bool KeepsTags => true;

    public bool KeepsIntents => true;

    public IEntryReader OpenReader() => new PostgresEntryReader(_settings);

    public IEntryWriter OpenWriter()
    {
        // These writes, such as those of a migration, bypass the index.
        if (_hasIndex && _indexLink is null)
            PostgresIndexSchema.Reset(_settings);
        return new PostgresEntryWriter(_settings, size => _size = size);
    }

    IDigestStore IEntryTable.OpenDigests() => _hasIndex
        ? new PostgresDigests(
            _indexLink = new PostgresLink(_settings, PostgresDigests.Prepare), _settings.Lock?.JournalLoss)
        : new MemoryDigests();

    /// <summary>Makes the space reusable. <c>VACUUM FULL</c> would shrink the files, but block all reads.</summary>
    public void Reclaim(CancellationToken stop)
    {
        using var session = new PostgresSession(_settings);
        using var command = session.Command(_hasIndex ? "VACUUM entry, entry_stamp" : "VACUUM entry");
        // Without a timeout, only the move to another server ends the wait for one that hangs.
        command.CommandTimeout = 0;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop, session.Server?.Replaced ?? default);
        try
        {
            PostgresFailure.Wrap(Place, () => command.ExecuteNonQueryAsync(end.Token).GetAwaiter().GetResult());
            _size = PostgresFailure.Wrap(Place, () => PostgresSchema.Measure(session));
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            // The server's autovacuum does the rest.
        }
    }

    /// <summary>Readers and writers own their connections.</summary>
    public void Dispose() => _indexLink?.Dispose();
}
