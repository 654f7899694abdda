namespace KvMutants.Table;

/// <summary>Bugs of groups of transactions, and of pivots. Each is named after the rule it breaks.</summary>
internal static class GroupMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Attempt = Rules + "TransactionAttempt.cs";
    private const string Roster = Rules + "Roster.cs";
    private const string Draft = Rules + "CommitDraft.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "group-closed-first",
            "A newcomer joins a running group that has all its keys",
            new Edit(
                Rules + "GroupQueue.cs",
                "_waiting.Add(transaction);",
                "if (_running.Find(one => transaction.Operations.All(one.Transactions[0].Operations.Contains)) "
                + "is { } open) { open.Transactions.Add(transaction); _held.Add(transaction); return false; } "
                + "_waiting.Add(transaction);"),
            new Edit(
                Roster,
                "public void KeepVerified()",
                "public void KeepVerified() { _present.AddRange(_group.Where(one => one.Age is null)); Keep(); } "
                + "private void Keep()"))
        {
            Test = "GroupTests.A_newcomer_gets_no_value_that_was_read_before_it_arrived",
        },
        new(
            "member-needs-its-keys",
            "All transactions count if any key of their group is verified",
            new Edit(Roster, "changed.Count > 0", "changed.Count > 0 && !Keys.Any(key => key.IsVerified)"))
        {
            Test = "GroupTests.A_transaction_that_has_lost_an_intent_starts_over_while_the_others_commit",
        },
        new(
            "answers-await-commit",
            "A transaction that writes nothing is answered by another's write before the commit",
            new Edit(Draft, "changed.Count > 0", "Writers.Contains(transaction)"))
        {
            Test = "GroupTests.No_answer_rests_on_a_write_that_is_never_committed",
        },
        new(
            "told-tag-seals",
            "A transaction replaces an entry whose tag another transaction is told",
            new Edit(Draft, "one.Writes && _sealed.Contains(one.Key)", "false"))
        {
            Test = "GroupTests.No_two_values_of_a_key_are_told_the_same_tag",
        },
        new(
            "expired-stays-out",
            "A transaction is committed after it was answered as not applied",
            new Edit(Rules + "Conclusion.cs", "transaction => transaction.IsAnswered", "transaction => false"))
        {
            Test = "QueuedTransactionTests.A_transaction_is_answered_at_its_own_deadline_and_that_answer_stays_true",
        },
        new(
            "pivot-goes-last",
            "The pivot is locked together with the other keys, and still not verified",
            new Edit(Attempt, "key.NeedsIntent && key != _pivot", "key.NeedsIntent"),
            new Edit(Attempt, "key => key == _pivot", "key => key == _pivot && !key.NeedsIntent"))
        {
            Test = "PivotTests.No_plain_write_follows_the_pivot_if_a_later_one_precedes_another_intent",
        },
        new(
            "views-around-pivot",
            "A transaction goes by the views that it has read before its pivot",
            new Edit(Attempt, "views.Find(view.Id) is null", "views.Find(view.Id) is null && _pivot is null"))
        {
            Test = "PivotTests.A_view_that_opens_before_the_pivot_is_locked_gets_its_images",
        },
    ];
}
