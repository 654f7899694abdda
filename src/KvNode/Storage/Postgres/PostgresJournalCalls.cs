using System.Collections.Immutable;
using Akka.Persistence;
using Akka.Persistence.Sql.Config;
using Npgsql;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Does for the plugin's pooled connections what <see cref="PostgresLink"/> does for the others: a call whose
/// connection has ended or become read-only runs once more, and no connection outlasts a failure. It also tells the
/// database where the journal ends, so that a new connection can check that.
/// </summary>
/// <param name="actor">Runs a task in the plugin's actor, whose state the calls use.</param>
internal sealed class PostgresJournalCalls(
    PostgresJournalDatabase database, JournalTableConfig tables, TaskScheduler actor)
{
    private readonly string _endQuery = EndQueryOf(tables);
    private readonly string _settle = SettleStatementOf(tables);

    /// <summary>Begins a recovery, which accepts any end and compares it with the state.</summary>
    public async Task<long> ReadEndAsync(string journal, Func<Task<long>> read, CancellationToken cancellation)
    {
        database.End = null;
        var sequenceNr = await RunAsync(read, cancellation);
        var end = new PostgresJournalEnd(_endQuery, journal, sequenceNr);
        database.End = end;
        if (sequenceNr == 0)
            return 0;
        await RunAsync(() => database.ExecuteAsync(_settle, end, cancellation), cancellation);
        return sequenceNr;
    }

    /// <summary>
    /// The plugin's table takes each sequence number once. So if the first attempt was committed, or is about to be,
    /// the second fails. The write is then not acknowledged, since a synchronous standby may lack it.
    /// </summary>
    /// <param name="last">The last of the events.</param>
    public async Task<IImmutableList<Exception>> WriteAsync(
        AtomicWrite last, Func<Task<IImmutableList<Exception>>> write, CancellationToken cancellation)
    {
        try
        {
            var rejections = await RunAsync(write, cancellation);
            if (rejections.All(static rejection => rejection is null))
                database.End = new PostgresJournalEnd(_endQuery, last.PersistenceId, last.HighestSequenceNr);
            return rejections;
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            throw new EntryTableException(
                $"PostgreSQL already has event {last.HighestSequenceNr}, from a commit that it did not confirm, so the "
                + "journal must be read again",
                e);
        }
    }

    public Task DeleteAsync(Func<Task> delete, CancellationToken cancellation) => RunAsync(
        async () =>
        {
            await delete();
            return true;
        },
        cancellation);

    private async Task<T> RunAsync<T>(Func<Task<T>> call, CancellationToken cancellation)
    {
        try
        {
            return await AttemptAsync(call);
        }
        catch (Exception e) when (PostgresFailure.NeedsNewConnection(e))
        {
            return await AttemptAsync(
                () => Task.Factory.StartNew(call, cancellation, TaskCreationOptions.HideScheduler, actor).Unwrap());
        }
    }

    private async Task<T> AttemptAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch
        {
            database.Disconnect();
            throw;
        }
    }

    /// <summary>A trim keeps the journal's last row.</summary>
    private static string EndQueryOf(JournalTableConfig tables)
    {
        var columns = tables.EventJournalTable.ColumnNames;
        return $"""
            SELECT coalesce(max({Quoted(columns.SequenceNumber)}), 0) >= $2 FROM {NameOf(tables)}
            WHERE {Quoted(columns.PersistenceId)} = $1
            """;
    }

    /// <summary>
    /// Rewrites the journal's first and last rows as they are. Reads will show whatever is replayed, but the last event
    /// may have timed out while it waited for a standby: this commit waits until the standby has it. The first row is
    /// locked by a trim whose COMMIT is late, and which would otherwise take events out of the middle of the replay.
    /// </summary>
    private static string SettleStatementOf(JournalTableConfig tables)
    {
        var columns = tables.EventJournalTable.ColumnNames;
        var number = Quoted(columns.SequenceNumber);
        var isOfJournal = $"{Quoted(columns.PersistenceId)} = $1";
        return $"""
            UPDATE {NameOf(tables)} SET {Quoted(columns.Deleted)} = {Quoted(columns.Deleted)}
            WHERE {isOfJournal} AND {number} IN ((SELECT min({number}) FROM {NameOf(tables)} WHERE {isOfJournal}), $2)
            """;
    }

    private static string NameOf(JournalTableConfig tables) =>
        (tables.SchemaName is { Length: > 0 } name ? $"{Quoted(name)}." : "") + Quoted(tables.EventJournalTable.Name);
}
