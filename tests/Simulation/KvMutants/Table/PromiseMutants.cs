namespace KvMutants.Table;

/// <summary>Bugs of the replicas' part in a ballot. Each is named after the rule that it breaks.</summary>
internal static class PromiseMutants
{
    private const string Rules = "src/KvNode/Replica/Partitions/ReplicaRules.cs";
    private const string Log = "src/KvNode/Replica/Journaling/JournalLog.cs";
    private const string State = "src/KvNode/Replica/Partitions/ReplicaState.cs";
    private const string Waits = "case WriteDecision.Journal when entry.Version < stored.Promise";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "writes-wait",
            "A replica takes a write below its open promise",
            new Edit(Rules, Waits, Waits + " && isWriteBack"))
        {
            HasConditions = true,
            Limit = 30,
        },
        new(
            "copies-wait",
            "A replica takes a write-back, a hint or a repair below its open promise",
            new Edit(Rules, Waits, Waits + " && !isWriteBack"))
        {
            Test = "PartitionPromiseTests.A_lower_entry_waits_for_the_promise_and_is_then_told_of_it",
        },
        new(
            "promise-durable",
            "A restart forgets an open promise",
            new Edit(Log, "_promises.Record(group.Entries, LastSequenceNr);", ""),
            new Edit(
                Log,
                "_promises.Apply(_state, group.Entries,",
                "_promises.Apply(_state, [.. group.Entries.Where(entry => !entry.IsPromise)],"))
        {
            Test = "JournalPromiseTests.An_open_promise_is_there_after_a_restart_and_a_closed_one_is_not",
        },
        new(
            "promise-rises",
            "A replica promises a ballot below its open promise",
            new Edit(Rules, "state.JournalingOf(prepare.Key), stored.Promise, ", ""))
        {
            Test = "PartitionPromiseTests.A_ballot_must_exceed_the_entry_the_promise_and_the_cutoff",
        },
        new(
            "promise-closed",
            "The promise of a dead coordinator is never closed",
            new Edit("src/KvNode/Ballots/PromiseCloser.cs", "_running.Count < MaxRunning", "_running.Count < 0"))
        {
            HasConditions = true,
            Limit = 30,
        },
        new(
            "promise-stops-restamp",
            "A write that a ballot may have built on is restamped",
            new Edit(State, "=> _ballots.MayBeAbove(key, version);", "=> false;"))
        {
            Test = "PartitionPromiseTests.An_entry_below_a_promise_is_not_replaced_even_if_nobody_has_read_it",
        },
        new(
            "prepare-shows",
            "The entry that a promise reports does not count as shown",
            new Edit(Rules, "state.Show(held);\n        return new Promised(", "{ }\n        return new Promised("))
        {
            Test = "PartitionPromiseTests.A_promise_counts_its_entry_as_shown_under_each_version_of_its_tag",
        },
        new(
            "forgotten-is-doubt",
            "A restarted replica claims that it has never shown an attempt",
            new Edit(State, "=> _shown.MayHaveForgotten(tag);", "=> false;"))
        {
            Test = "PartitionPromiseTests.A_restarted_replica_says_that_it_may_have_forgotten",
        },
        new(
            "floor-ends-trace",
            "A replica that may have purged the key still vouches for an attempt",
            new Edit(Rules, "prepare.Attempt < stored.Watermark.Cutoff", "false"))
        {
            Test = "PartitionPromiseTests.An_attempt_below_the_cutoff_cannot_be_traced",
        },
        new(
            "key-transfer-waits",
            "A key is transferred while its former owners have open promises",
            new Edit("src/KvNode/Requests/Asks/KeyTransfer.cs", "AwaitsPromise = true", "AwaitsPromise = false"))
        {
            Test = "KeyTransferTests.The_former_replicas_are_read_only_when_their_promises_are_closed",
        },
        new(
            "fetch-waits",
            "A catch-up or a refill copies partitions that have open promises",
            new Edit("src/KvNode/Repair/Exchange/TreeRoots.cs", "Promises = awaitsPromises", "Promises = false"))
        {
            Test = "PromiseBarrierTests.A_catch_up_awaits_the_promises",
        },
    ];
}
