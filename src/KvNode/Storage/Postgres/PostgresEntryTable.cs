namespace KvNode.Storage.Postgres;

/// <summary>The entry table in a PostgreSQL schema, which also holds the node's journal.</summary>
public sealed class PostgresEntryTable : IEntryTable
{
    private readonly PostgresTableSettings _settings;
    private volatile TableSize _size;

    private PostgresEntryTable(PostgresTableSettings settings, PostgresSession session)
    {
        _settings = settings;
        Place = session.Place;
        Id = PostgresSchema.ReadId(session);
        Marks = PostgresSchema.ReadMarks(session);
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
        using var session = new PostgresSession(settings);
        return PostgresFailure.Wrap(session.Place, () =>
        {
            PostgresSchema.CreateOrCheck(session, settings.Schema);
            return new PostgresEntryTable(settings, session);
        });
    }

    public TableSize Size => _size;

    public IEntryReader OpenReader() => new PostgresEntryReader(_settings);

    public IEntryWriter OpenWriter() => new PostgresEntryWriter(_settings, size => _size = size);

    /// <summary>Does nothing: readers and writers own their connections.</summary>
    public void Dispose()
    {
    }
}
