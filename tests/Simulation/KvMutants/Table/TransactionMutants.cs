namespace KvMutants.Table;

/// <summary>Bugs in setting, verifying and meeting intents. Each is named after the rule it breaks.</summary>
internal static class TransactionMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Attempt = Rules + "TransactionAttempt.cs";
    private const string Quorum = "src/KvNode/Ballots/BallotQuorum.cs";
    private const string HasIntent = "?.Intent == _intent";
    private const string HasTag = "return first?.Tag == second?.Tag";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "verify-intents",
            "A transaction commits although a plain write has overwritten its intent",
            new Edit(Attempt, HasIntent, HasIntent + " || KeysWhere((_, one) => one.Writes).Contains(key)"))
        {
            Test = "VerificationTests.No_plain_write_follows_a_transaction_if_a_later_one_precedes_it",
        },
        new(
            "verify-read-intents",
            "A retry trusts the intents on the keys that it only reads",
            new Edit(Attempt, HasIntent, HasIntent + " || !KeysWhere((_, one) => one.Writes).Contains(key)"))
        {
            Test = "VerificationTests.The_values_that_a_retry_has_locked_have_coexisted",
        },
        new(
            "verify-reads",
            "A transaction does not compare the keys that it has only read",
            new Edit(Attempt, HasTag, "return true || first?.Tag == second?.Tag"))
        {
            Test = "VerificationTests.The_values_that_are_read_have_coexisted",
        },
        new(
            "compare-tombstones",
            "A key that is deleted at both reads counts as unchanged",
            new Edit(
                Attempt,
                HasTag,
                "if (first?.IsTombstone == true && second?.IsTombstone == true) return true; " + HasTag))
        {
            Test = "VerificationTests.A_value_that_is_renamed_back_and_forth_is_never_missed",
        },
        new(
            "judge-again",
            "A condition is judged only by the read before the intent",
            new Edit(
                Attempt,
                "key.Learn(entry.WithoutIntent(), askedAt);",
                "key.Learn(key.IsKnown ? key.Entry : entry.WithoutIntent(), askedAt);"))
        {
            Test = "VerificationTests.A_write_between_the_first_read_and_the_intent_is_not_lost",
        },
        new(
            "reads-wait",
            "A transaction reads the value under an intent",
            new Edit(
                Rules + "KeyReader.cs",
                "var entry = await registers.ReadAsync(key);",
                "var entry = (await registers.ReadAsync(key))?.WithoutIntent();"))
        {
            HasConditions = true,
            HasTransactions = true,
            Options = "--nodes 3 --faults crash,pause --clients 1 --rate 1",
            Limit = 15,
        },
        new(
            "conditions-wait",
            "A ballot judges a condition or a sum by the value under an intent",
            new Edit(Quorum, "IsBlocked => _basis", "IsBlocked => false && _basis"))
        {
            Test = "BasisWithIntentTests.A_condition_is_neither_met_nor_refused_by_a_value_that_may_be_replaced",
        },
        new(
            "listings-wait",
            "A range over the cluster shows the value under an intent",
            new Edit("src/KvNode/Ranges/RangeCoordinator.cs", "_request.IsCluster && _plan.Quorum.IsMajority", "false"))
        {
            Test = "RangeWithIntentsTests.A_range_shows_the_outcome_of_an_intent_and_not_the_value_under_it",
        },
        new(
            "read-after-outcome",
            "A GET applies an outcome to the entry that it has read before",
            new Edit(
                Rules + "BlockedRequest.cs",
                "await new KeyReader(registers).ReadAgainAsync(request.Key, outcome, request.NeedsBallot)",
                "outcome.Settle(blocked.Entry)"))
        {
            Test = "WaitingTests.A_reader_that_finds_the_slot_reopened_does_not_take_the_commit_for_aborted",
        },
        new(
            "one-intent",
            "A transaction replaces another one's intent by its own",
            new Edit(Attempt, "basis.Intent is null ? basis.WithIntent(own) : basis", "basis.WithIntent(own)"))
        {
            Test = "WaitingTests.A_second_intent_does_not_erase_a_committed_write",
        },
        new(
            "sweep-spares-intents",
            "The sweep tombstones an expired entry with its intent",
            new Edit("src/KvNode/Replica/Sweeper.cs", "entry => entry.Intent is not null", "entry => false"))
        {
            Test = "SweeperTests.An_entry_with_an_intent_is_not_tombstoned_but_handed_to_a_reader",
        },
        new(
            "intent-is-no-tombstone",
            "The intent of an absent key is a tombstone, which a purge removes",
            new Edit("src/KvMessages/Entry.cs", "IsTombstone ? Put(Key, Version, default, NeverLived) : this", "this"))
        {
            Test = "OutcomeTests.A_purge_does_not_take_the_intent_of_a_key_that_is_being_created",
        },
        new(
            "amend-needs-majority",
            "An amendment of a firm basis counts before a majority holds it",
            new Edit(Quorum, "IsAccepted ? BallotStep.Amended", "IsAccepted || _isFirm ? BallotStep.Amended"))
        {
            Test = "BasisWithIntentTests.An_amendment_counts_only_once_a_majority_holds_it_even_on_a_firm_basis",
        },
        new(
            "stalled-is-aborted",
            "Nobody aborts a transaction that has stalled",
            new Edit(Rules + "Outcomes.cs", "&& !_host.HasLostCoordinator(intent)", "|| true"))
        {
            Test = "WaitingTests.A_stalled_transaction_holds_one_reader_up_for_half_of_its_time",
        },
        new(
            "young-is-spared",
            "A reader with a short timeout aborts a healthy transaction",
            new Edit(Rules + "Outcomes.cs", "isYoung ||", "(isYoung && left < TimeSpan.Zero) ||"))
        {
            Test = "AbortTests.A_reader_with_a_short_timeout_fails_on_time_and_the_transaction_commits",
        },
        new(
            "abort-outlasts-reader",
            "A stalled transaction keeps its keys while all their requests have short timeouts",
            new Edit(Rules + "Outcomes.cs", "when (maxDelay != MaxDelay.Least)", "when (began > _host.Now)"))
        {
            Test = "AbortTests.Any_request_that_runs_out_of_time_leaves_the_abort_to_the_background",
        },
    ];
}
