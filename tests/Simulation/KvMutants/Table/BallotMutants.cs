namespace KvMutants.Table;

/// <summary>Bugs of the coordinator's part in a ballot. Each is named after the rule that it breaks.</summary>
internal static class BallotMutants
{
    private const string Quorum = "src/KvNode/Ballots/BallotQuorum.cs";
    private const string Attempt = "src/KvNode/Ballots/Attempt.cs";
    private const string Plain = "src/KvNode/Requests/Writes/PlainWrite.cs";
    private const string Lift = "basis?.Lift(ballot)";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new("lift-takes-ballot", "A lift keeps the entry's version", new Edit(Quorum, Lift, "basis"))
        {
            Test = "BallotQuorumTests.A_lift_has_the_ballot_as_its_version_and_keeps_tag_value_and_expiry",
        },
        new("lift-keeps-tag", "A lift changes the tag", new Edit(Quorum, Lift, "basis?.Restamp(ballot)"))
        {
            HasConditions = true,
            Limit = 10,
        },
        new(
            "lift-keeps-expiry",
            "A lifted value never expires",
            new Edit(
                Quorum,
                Lift,
                "(basis?.ExpiresAt is null ? basis : Entry.Put(key, basis.Tag, basis.Value))?.Lift(ballot)"))
        {
            HasConditions = true,
            Limit = 10,
        },
        new(
            "lift-must-hold",
            "A replica acknowledges a lift that it does not hold",
            new Edit("src/KvNode/Ballots/Ballot.cs", "MustHold = true", "MustHold = false"))
        {
            Test = "RunningBallotsTests.A_lift_is_a_write_back_that_the_replicas_must_hold",
        },
        new(
            "firm-base",
            "A write builds on an entry that only a minority holds",
            new Edit(Quorum, "if (_isFirm && _fate == Fate.Dead", "if (_fate == Fate.Dead"))
        {
            Test = "BallotQuorumTests.Nothing_builds_on_an_entry_of_a_minority_before_a_majority_has_taken_its_lift",
        },
        new(
            "firm-refusal",
            "A 412 names an entry that only a minority holds",
            new Edit(
                Quorum,
                "_hasJustExpired) && !IsAccepted",
                "_hasJustExpired) && !IsAccepted && (ConditionHolds() || Attempt.Exists)"))
        {
            Test = "BallotQuorumTests.A_refusal_names_an_entry_of_a_minority_only_when_a_majority_has_taken_its_lift",
        },
        new(
            "attempt-traced",
            "A coordinator assumes that its earlier attempt is dead",
            new Edit(Attempt, "if (!Exists || basis is null || basis.Tag < Tag)", "if (true)"))
        {
            Options = "--nodes 3 --faults network,partition,pause,disk",
            HasConditions = true,
            HasIncrements = true,
            Limit = 30,
        },
        new(
            "attempt-outranked",
            "A request is answered while its attempt can still outrank the newest entry",
            new Edit(Quorum, "version >= Attempt.Tag && ", ""))
        {
            Test = "BallotQuorumTests.An_attempt_that_nobody_shows_is_outranked_by_a_lift_before_the_refusal",
        },
        new(
            "trace-by-version",
            "Minorities that have shown an attempt under different versions add up",
            new Edit(Attempt, ".Distinct()).CountBy(version => version)", ".Take(1)).CountBy(_ => 0)"))
        {
            Test = "AttemptTests.Minorities_that_have_shown_it_under_different_versions_do_not_add_up",
        },
        new(
            "joint-ballot",
            "During a catch-up a ballot asks only the new owners",
            new Edit("src/KvNode/Ballots/Acceptors.cs", "if (ring.Former is null)", "if (true)"))
        {
            Test = "BallotQuorumTests.While_new_owners_catch_up_each_step_needs_a_majority_of_the_former_ones_too",
        },
        new(
            "one-ring",
            "A ballot counts promises from before a node lost its data",
            new Edit("src/KvNode/Ballots/ConditionalWrite.cs", "when answer.IsMoved", "when false"))
        {
            Test = "RunningBallotsTests.Promises_from_before_a_node_lost_its_data_do_not_count_after_it",
        },
        new(
            "resent-must-hold",
            "New owners acknowledge a moved write that they no longer hold",
            new Edit(Plain, "MustHold = _status == VersionStatus.Pinned", "MustHold = false"))
        {
            Test = "OtherRingTests.A_write_that_is_sent_again_to_other_members_must_be_held_by_them",
        },
        new(
            "version-asked-first",
            "An overwritten write is acknowledged although its coordinator has not asked for the version first",
            new Edit(Plain, "if (_status == VersionStatus.AboveEarlier && superseded", "if (superseded"))
        {
            HasConditions = true,
            Limit = 80,
        },
    ];
}
