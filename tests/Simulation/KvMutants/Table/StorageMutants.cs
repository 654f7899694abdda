namespace KvMutants.Table;

/// <summary>Bugs of what brings entries to the disk.</summary>
internal static class StorageMutants
{
    private const string Journal = "src/KvNode/Replica/Journaling/Journal.cs";
    private const string Log = "src/KvNode/Replica/Journaling/JournalLog.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "applied-before-the-commit",
            "A group is in the state before the journal has committed it",
            new Edit(
                Journal,
                "_events.Tell(group, Self);",
                "state.Apply(group.Entries, state.Mark.SequenceNr); _events.Tell(group, Self);"))
        {
            Options = "--nodes 1 --faults crash,disk --fault-interval 1 --hot-keys 1 --rate 20",
            Limit = 20,
        },
        new(
            "acknowledged-but-not-applied",
            "A committed group that the state has refused is acknowledged, and the journal goes on without it",
            new Edit(Journal, "Refuse(_rules.Abandon(writes, e.Message));\n            OnFailed(e);", "_ = e;"),
            new Edit(Journal, "if (!TryApply(writes, group.Entries,", "if (false & TryApply(writes, group.Entries,"))
        {
            Options = "--nodes 1 --faults disk --fault-interval 1 --rate 20 --set kv.storage.flush-after-events=3",
            Limit = 20,
        },
        new(
            "trimmed-before-the-flush",
            "The journal is trimmed of events that the state has not flushed",
            new Edit(
                "src/KvNode/Replica/Journaling/StateFlusher.cs",
                "var sequenceNr = state.Flush();",
                "var sequenceNr = state.Mark.SequenceNr;"))
        {
            Options = "--nodes 1 --faults crash",
            Limit = 10,
        },
        new(
            "sweeper-throws",
            "A background actor throws. It is restarted, and clients see no difference",
            new Edit(
                "src/KvNode/Replica/Sweeper.cs",
                "SetReceiveTimeout(AnswerTimeout);\n        TombstonePage();",
                "throw new InvalidOperationException();"))
        {
            Options = "--nodes 1 --faults none",
            Says = "logged an error",
            Limit = 1,
        },
        new(
            "sweep-trusts-its-page",
            "A partition takes the sweep's entry for the stored one, though the key was written since",
            new Edit("src/KvNode/Replica/Sweeper.cs", "sincePage.IsUnchanged(expired.Key) ? expired : null", "expired"))
        {
            Test = "SweeperTests.A_request_knows_the_stored_entry_until_its_key_is_written_or_its_page_is_over",
        },
        new(
            "headers-outlive-a-rollback",
            "The headers of large rows still count after an earlier release has changed the rows",
            new Edit("src/KvNode/Storage/Rocks/HeaderSeal.cs", " ^ (ulong)mark.SequenceNr;", ";"))
        {
            Test = "RowHeadersTests.After_an_earlier_release_has_run_no_header_counts_and_each_value_is_read_once",
        },
        new(
            "event-numbers-used-twice",
            "A truncated journal reuses the numbers of its lost events, and the state mistakes the new events "
            + "for applied ones",
            new Edit(Log, "_state.BeginJournal(LastSequenceNr);", ""),
            new Edit(Log, "new LogReplaced(), Self);", "new LogRecovered(0), Self); return;"))
        {
            Options = "--nodes 1 --faults power,crash --fault-interval 1 --rate 20 --async true",
            Limit = 10,
        },
        new(
            "buffer-dropped-before-the-flush",
            "A buffered table drops committed entries from its buffer when their flush begins",
            new Edit(
                "src/KvNode/Storage/Buffered/BufferedState.cs",
                "new Buffers(new EntryBuffer(count), _buffers.Filling));",
                "new Buffers(new EntryBuffer(count), null));"))
        {
            Options = "--set akka.simulation.buffered-table=on --set kv.storage.entry-cache=0",
            Limit = 10,
        },
        new(
            "cache-open-during-a-commit",
            "A lookup may cache the entry that a commit is replacing",
            new Edit("src/KvNode/Storage/Cache/CacheShard.cs", "seen == _writes && !_isWriting", "seen == _writes"))
        {
            Test = "CacheRaceTests.A_slow_lookup_does_not_bring_back_the_entry_that_a_faster_one_saw_replaced",
        },
        new(
            "cache-keeps-what-a-commit-replaces",
            "A commit changes the table while the cache still has the former entries of its keys",
            new Edit("src/KvNode/Storage/State/DirectState.cs", "Cache?.BeginCommit(entries);", ""))
        {
            Test = "CacheRaceTests.A_cached_entry_is_not_served_once_the_table_has_replaced_it",
        },
        new(
            "takeover-forgets-what-was-in-memory",
            "A migration skips the entries that the earlier release had not flushed",
            new Edit(
                "src/KvNode/Migration/Format2Journals.cs",
                "checkpoint = Write(events, checkpoint, target, settings);",
                "checkpoint = checkpoint with { SequenceNr = events.Last };"))
        {
            Options = "--faults none --set akka.simulation.buffered-table=on",
            Limit = 10,
        },
    ];
}
