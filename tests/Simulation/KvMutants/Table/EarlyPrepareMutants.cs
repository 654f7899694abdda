namespace KvMutants.Table;

/// <summary>Bugs of a transaction's early prepares. Each is named after the rule it breaks.</summary>
internal static class EarlyPrepareMutants
{
    private const string Attempt = "src/KvNode/Transactions/Rules/TransactionAttempt.cs";
    private const string Quorum = "src/KvNode/Ballots/BallotQuorum.cs";
    private const string Write = "src/KvNode/Ballots/ConditionalWrite.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "verify-again",
            "A transaction keeps images of the values that it has verified before it knew of the view",
            new Edit(Attempt, "needsImages || _pivot is not null", "_pivot is not null"))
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
            new Edit(Write, " && _ballots.Last is not { Quorum.Lifted: null }", ""))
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
            "The cleanup of a failed attempt waits for the attempt's own ballots",
            new Edit(Attempt, "finally\n        {\n            ReleaseBallots();", "finally\n        {"))
        {
            Test = "PreparedStepTests.A_failure_releases_them_before_the_cleanup",
        },
        new(
            "released-before-waiting",
            "A transaction holds its slot's promises while it waits for a rival that must abort it",
            new Edit(Attempt, ", beforeWaiting: ReleaseBallots", ""))
        {
            Test = "PreparedStepTests.The_slot_is_released_before_the_transaction_waits_for_a_rival",
        },
        new(
            "released-before-images",
            "A transaction holds its slot's promises while it writes images or a veto",
            new Edit(Attempt, "needsImages || _veto.IsDue", "needsImages && _veto.IsDue"))
        {
            Test = "PreparedStepTests.The_slot_is_released_before_further_ballots",
        },
        new(
            "keys-prepared-last",
            "The keys' promises stay open during both round trips of a commit",
            new Edit(Attempt, "_committing is { IsPrepared: true }", "_committing is not null"))
        {
            Test = "PreparedStepTests.A_commit_that_is_no_longer_prepared_takes_a_new_ballot_and_prepares_no_keys",
        },
        new(
            "early-prepares-leave-room",
            "Early prepares take the room of the steps that they wait for",
            new Edit("src/KvNode/Transactions/StepLimiter.cs", "limit / 2", "limit"))
        {
            Test = "PreparedStepTests.Early_prepares_leave_room_for_the_steps_that_they_wait_for",
        },
    ];
}
