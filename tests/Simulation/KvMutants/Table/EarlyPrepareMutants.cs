namespace KvMutants.Table;

/// <summary>Bugs of a transaction's early prepares. Each is named after the rule it breaks.</summary>
internal static class EarlyPrepareMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Attempt = Rules + "TransactionAttempt.cs";
    private const string Conclusion = Rules + "Conclusion.cs";
    private const string Slot = Rules + "Slot.cs";
    private const string Step = Rules + "PreparedStep.cs";
    private const string Quorum = "src/KvNode/Ballots/BallotQuorum.cs";
    private const string Write = "src/KvNode/Ballots/ConditionalWrite.cs";
    private const string Draft = "var draft = new CommitDraft(";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "verify-again",
            "A transaction keeps images of the values that it has verified before it knew of the view",
            new Edit(Attempt, "!overlaps || NeedsImages(views)", "!overlaps"))
        {
            Test = "CutTests.No_image_predates_a_write_that_was_acknowledged_before_the_view",
        },
        new(
            "commit-awaits-permit",
            "The slot's early ballot writes before the keys are verified",
            new Edit(Quorum, "Permit == Permit.Pending ? BallotStep.AwaitPermit : Write()", "Write()"))
        {
            Test = "EarlyPrepareTests.A_put_writes_only_with_its_permit",
        },
        new(
            "settling-awaits-permit",
            "A key's early ballot settles it before the commit has succeeded",
            new Edit(Quorum, "Amendment is not null && Permit == Permit.Pending", "false"),
            new Edit(Quorum, "&& Permit == Permit.Granted", "&& Permit != Permit.Withdrawn"))
        {
            Test = "EarlyPrepareTests.An_amendment_lifts_only_with_its_permit",
        },
        new(
            "release-only-lifts",
            "A released ballot settles its key all the same",
            new Edit(Quorum, " && Permit == Permit.Granted", ""))
        {
            Test = "EarlyPrepareTests.A_released_amendment_changes_nothing",
        },
        new(
            "ballot-used-once",
            "A ballot that has been released is granted a permit",
            new Edit("src/KvNode/Ballots/EarlyPrepare.cs", "_permit != Permit.Pending", "_permit == Permit.Granted"))
        {
            Test = "EarlyPrepareTests.A_permit_is_decided_once_and_wakes_its_ballot_once",
        },
        new(
            "release-closes-promises",
            "A released ballot that is outbid leaves its promises open",
            new Edit("src/KvNode/Ballots/Opening.cs", " && ballots.Last is not { Quorum.Lifted: null }", ""))
        {
            Test = "EarlyPrepareTests.A_released_ballot_only_closes_its_promises",
        },
        new(
            "early-prepare-lapses",
            "A ballot waits for its permit until its deadline",
            new Edit(Write, "host.WithdrawPermit();", ""))
        {
            Test = "EarlyPrepareTests.It_waits_for_its_permit_only_as_long_as_for_a_last_replica",
        },
        new(
            "released-on-exit",
            "The cleanup of a failed commit waits for the keys' early ballots",
            new Edit(Conclusion, "prepared.Release();", "_ = prepared;"))
        {
            Test = "PreparedStepTests.A_failed_commit_releases_the_keys_before_the_cleanup",
        },
        new(
            "slot-never-pauses",
            "A rival's abort waits while the slot's ballot waits for the verification",
            new Edit(Conclusion, "_ = _committing.ReleaseIfEarlyAsync();", ""))
        {
            Test = "PreparedStepTests.The_slots_ballot_waits_for_no_other_step",
        },
        new(
            "answers-precede-promises",
            "An answer that needs no commit waits for the slot's promises",
            new Edit(Conclusion, "private Slot Slot", "public PreparedStep? Step => _committing; private Slot Slot"),
            new Edit(
                Attempt,
                Draft,
                "if (_conclusion?.Step is { IsSpent: false } step) await step.AwaitPromisesAsync();" + Draft))
        {
            Test = "PreparedStepTests.An_answer_that_needs_no_commit_does_not_wait_for_the_slots_promises",
        },
        new(
            "cleanup-takes-ballot",
            "The cleanup of a failed attempt waits for the slot's early ballot",
            new Edit(Conclusion, "ReopenAsync(_slot.Id, _committing)", "ReopenAsync(_slot.Id)"))
        {
            Test = "PreparedStepTests.The_cleanup_reopens_the_slot_with_the_ballot_that_it_would_have_to_wait_for",
        },
        new(
            "cleanup-outlives-ballot",
            "The cleanup gives up on the slot when the early ballot fails",
            new Edit(Slot, "known = null;\n        }", "throw new StepFailedException(await early);\n        }"))
        {
            Test = "PreparedStepTests.If_that_ballot_fails_another_one_reopens_the_slot",
        },
        new(
            "early-failure-is-forgotten",
            "A step fails because its early prepare has found no majority",
            new Edit(Step, "_earlyReply is ConditionFailed", "_earlyReply is ConditionFailed or NotEnoughReplicas"))
        {
            Test = "PreparedStepTests.A_failure_of_the_slots_prepare_is_forgotten_by_the_time_of_the_commit",
        },
        new(
            "known-view-goes-first",
            "Each transaction beside a snapshot wastes a verification and a ballot",
            new Edit(Attempt, " && !NeedsImages(ViewList.In(_host.LastViews))", ""))
        {
            Test = "PreparedStepTests.No_step_is_wasted_once_the_node_knows_of_the_view",
        },
        new(
            "keys-prepared-last",
            "The keys' promises stay open during both round trips of a commit",
            new Edit(Slot, " && await prepared.AwaitPromisesAsync()", ""))
        {
            Test = "PreparedStepTests.Each_ballot_is_prepared_during_the_round_before_its_own",
        },
        new(
            "only-small-values-early",
            "The keys' promises stay open while a large commit is written",
            new Edit(Conclusion, "> _host.SmallValue", "< 0"))
        {
            Test = "PreparedStepTests.No_key_is_prepared_if_a_new_or_an_old_value_is_large",
        },
    ];
}
