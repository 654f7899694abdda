namespace KvMutants.Table;

/// <summary>Bugs in deciding and settling transactions. Each is named after the rule it breaks.</summary>
internal static class OutcomeMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Conclusion = Rules + "Conclusion.cs";
    private const string Slot = Rules + "Slot.cs";
    private const string Outcomes = Rules + "Outcomes.cs";
    private const string Outcome = Rules + "Outcome.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "settle-before-reopen",
            "A slot forgets a commit that is not settled",
            new Edit(Slot, "commit.Entries.Keys.Select(", "commit.Entries.Keys.Take(0).Select("))
        {
            Test = "OutcomeTests.A_restarted_node_settles_its_last_commit_before_it_uses_the_slot_again",
        },
        new(
            "reopen-is-conditional",
            "Reopening a slot overwrites whatever it holds by then",
            new Edit(Slot, "Condition.Match(present)", "Condition.Present"))
        {
            Test = "OutcomeTests.A_late_reopening_spares_the_next_commit_of_the_slot",
        },
        new(
            "commit-is-conditional",
            "A commit overwrites an abort",
            new Edit(Slot, "Condition.Match(commit.Id)", "Condition.Present"))
        {
            Test = "OutcomeTests.A_transaction_that_a_reader_has_aborted_starts_over_instead_of_committing",
        },
        new(
            "abort-is-conditional",
            "An abort overwrites a commit",
            new Edit(Outcomes, "Condition.Match(intent.Id)", "Condition.Present"))
        {
            Test = "OutcomeTests.An_abort_that_comes_after_the_commit_undoes_nothing",
        },
        new(
            "abort-is-recorded",
            "A reader takes a stalled transaction for aborted, and does not tell its slot",
            new Edit(Outcomes, "await TryAbortAsync(slot, intent)", "true"))
        {
            Test = "OutcomeTests.A_transaction_that_a_reader_has_aborted_starts_over_instead_of_committing",
        },
        new(
            "id-used-once",
            "The id of a transaction that has not committed is used again",
            new Edit(Conclusion, "id = await new Slot(", "id = !MayBeCommitted ? _slot.Id : await new Slot("))
        {
            Test = "OutcomeTests.A_late_cleanup_spares_the_next_transaction_of_its_slot",
        },
        new(
            "settle-own-intent",
            "Settling stores the commit's entry whatever the key holds",
            new Edit(Outcome, "!Decides(entry)", "!Decides(entry) && Commit?.Entries.ContainsKey(entry.Key) != true"))
        {
            Test = "OutcomeTests.Settling_leaves_a_later_write_alone",
        },
        new(
            "unknown-stays",
            "A commit with an unknown outcome is taken for refused",
            new Edit(Conclusion, "reply is null", "reply is not Written"))
        {
            Test = "OutcomeTests.A_commit_with_an_unknown_outcome_is_neither_undone_nor_repeated",
        },
        new(
            "tag-of-intent",
            "A commit's entries get new versions, and not those of their intents",
            new Edit(
                Rules + "TransactionKey.cs",
                "=> _written = operation.Verb switch",
                "=> _written = !clock.TryNext(out var late) || (FutureTag = late) != late ? null! "
                + ": operation.Verb switch"))
        {
            Test = "OutcomeTests.A_write_that_follows_a_transaction_has_a_higher_tag_even_before_the_commit",
        },
        new(
            "abort-keeps-tag",
            "Removing an aborted intent gives the value a new tag",
            new Edit(
                Outcome,
                "return entry.WithoutIntent();",
                "return entry.WithoutIntent().IsTombstone ? Entry.Tombstone(entry.Key, entry.Version) "
                + ": Entry.Put(entry.Key, entry.Version, entry.Value, entry.ExpiresAt);"))
        {
            Test = "OutcomeTests.An_aborted_transaction_changes_no_tag",
        },
        new(
            "settle-before-answer",
            "The client is answered before the commit is settled",
            new Edit(Conclusion, "key.MayHaveIntent && key.IsReady", "false"))
        {
            Test = "OutcomeTests.What_is_acknowledged_is_in_the_rows_that_a_backup_copies",
        },
        new(
            "commit-is-finished",
            "Nobody finishes the commit of a dead coordinator",
            new Edit(Rules + "CommitRecovery.cs", "_seen.Contains(commit.Tag)", "false"))
        {
            Test = "OutcomeTests.The_owners_of_its_slot_finish_a_commit_that_stays_for_two_rounds",
        },
    ];
}
