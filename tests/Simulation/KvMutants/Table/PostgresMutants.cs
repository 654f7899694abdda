namespace KvMutants.Table;

/// <summary>Bugs that need a late statement or a failover. Their tests need PostgreSQL.</summary>
internal static class PostgresMutants
{
    private const string Folder = "src/KvNode/Storage/Postgres";
    private const string Writer = $"{Folder}/PostgresEntryWriter.cs";
    private const string AtOnce =
        "((Action<Action>)(write => PostgresFailure.Wrap(\"\", () => { write(); return 0; })))";

    private const string LostEvent =
        "PostgresFailoverTests.A_lost_event_stops_the_node_and_the_next_start_knows_of_the_loss";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "purge-commits-by-itself",
            "A purge that arrives after its retry removes a newer row",
            new Edit(Writer, "keys) => InTransaction", $"keys) => {AtOnce}"))
        {
            Test = "PostgresLateTests.A_late_purge_leaves_a_newer_row",
        },
        new(
            "mark-commits-by-itself",
            "A checkpoint that arrives after its retry lowers a ceiling",
            new Edit(Writer, "checkpoints) => InTransaction", $"checkpoints) => {AtOnce}"))
        {
            Test = "PostgresLateTests.A_late_mark_lowers_no_ceiling",
        },
        new(
            "lost-flush-unnoticed",
            "The node accepts a new primary that lacks its last flush",
            new Edit(Writer, "new PostgresCommit(_session, _primary)", "new PostgresCommit(_session, null)"))
        {
            Test = "PostgresPrimaryTests.A_new_primary_that_lacks_one_commit_is_refused_for_good",
        },
        new(
            "lost-commit-unnoticed",
            "A database may lack the last commit that it has confirmed",
            new Edit("src/KvNode/Storage/Tables/CommitSerials.cs", "stored < expected", "stored < expected - 1"))
        {
            Options = "--faults doubt --fault-interval 0.5 --set akka.simulation.buffered-table=on "
                + "--set kv.storage.flush-after-events=5",
            Limit = 10,
        },
        new(
            "lost-event-stops-nothing",
            "A node whose database has lost an event keeps reopening its journal",
            new Edit(
                "src/KvNode/Replica/Journaling/RecoveryCheck.cs",
                "TableStoppedException TooOld",
                "EntryTableException TooOld"))
        {
            Test = LostEvent,
        },
        new(
            "lost-event-forgotten",
            "The data folder does not record the last events before the database failed",
            new Edit("src/KvNode/History/LiveHistory.cs", "        finally\n", "        finally { }\n"))
        {
            Test = LostEvent,
        },
        new(
            "migration-trims-unchecked",
            "A migration trims its journals on a server that may lack their flush",
            new Edit("src/KvNode/Migration/Format2System.cs", "isSynced: true, fence", "isSynced: true, null"))
        {
            Test = "PostgresMigrationTests.A_schema_is_served_whole_at_the_first_start_and_at_the_next",
        },
        new(
            "unconfirmed-event-replayed",
            "A reopened journal shows a write that a synchronous standby lacks",
            new Edit(
                $"{Folder}/PostgresJournalCalls.cs",
                "await RunAsync(() => database.ExecuteAsync(_settle, end, cancellation), cancellation);",
                ""))
        {
            Test = "PostgresReconnectTests.A_failed_write_is_not_read_before_a_synchronous_standby_has_it",
        },
        new(
            "index-outlives-its-journal",
            "A start trusts digests whose events the database has lost",
            new Edit($"{Folder}/PostgresDigests.cs", "PostgresIndexSchema.MarkIfJournalLost(session, loss);", ""))
        {
            Test = "PostgresStaleIndexTests.The_index_describes_the_rows_after_a_crash_that_nobody_has_noticed",
        },
    ];
}
