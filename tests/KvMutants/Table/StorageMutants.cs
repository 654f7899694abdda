namespace KvMutants.Table;

/// <summary>Bugs of what brings entries to the disk.</summary>
internal static class StorageMutants
{
    private const string Journal = "src/KvNode/Replica/Journal.cs";
    private const string Log = "src/KvNode/Replica/JournalLog.cs";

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
            "trimmed-before-the-flush",
            "The journal forgets what the state has in memory only",
            new Edit(
                "src/KvNode/Replica/StateFlusher.cs",
                "var sequenceNr = state.Flush();",
                "var sequenceNr = state.Mark.SequenceNr;"))
        {
            Options = "--nodes 1 --faults crash",
            Limit = 10,
        },
        new(
            "event-numbers-used-twice",
            "A journal that has lost its end gives the numbers of the lost events to new ones, which the state takes "
            + "for those that it has",
            new Edit(Log, "_state.BeginJournal(LastSequenceNr);", ""),
            new Edit(Log, "new LogReplaced(), Self);", "new LogRecovered(0), Self); return;"))
        {
            Options = "--nodes 1 --faults power,crash --fault-interval 1 --rate 20 --set kv.storage.durability=async",
            Says = "and later ",
            Limit = 40,
        },
        new(
            "buffer-dropped-before-the-flush",
            "Before a table that needs a buffer: what was committed leaves that when its flush begins",
            new Edit(
                "src/KvNode/Storage/Buffered/BufferedState.cs",
                "new Buffers(new EntryBuffer(count), _buffers.Filling));",
                "new Buffers(new EntryBuffer(count), null));"))
        {
            Options = "--set akka.simulation.buffered-table=on --set kv.storage.entry-cache=0",
            Limit = 10,
        },
        new(
            "takeover-forgets-what-was-in-memory",
            "What the release before had not flushed is taken for taken over, and is not",
            new Edit(
                "src/KvNode/Migration/FormerJournals.cs",
                "mark = Write(events, mark, target, settings);",
                "mark = mark with { SequenceNr = events.Last };"))
        {
            Options = "--faults none --set akka.simulation.buffered-table=on",
            Limit = 10,
        },
    ];
}
