namespace KvMutants.Table;

/// <summary>Bugs that were chosen without a look at the checkers.</summary>
internal static class BlindSpotMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "former-answer-counts",
            "After a move, a former replica's late answer counts in a read's new quorum",
            new Edit("src/KvNode/Requests/Reads/PlainRead.cs", "        _round++;\n", ""))
        {
            Test = "PlainReadTests.An_answer_from_before_a_move_does_not_count_after_it",
        },
        new(
            "range-without-former-owners",
            "During a catch-up, a range needs no quorum of the former owners",
            new Edit("src/KvNode/Ranges/RangeFaults.cs", "Former is { } former", "Former is { Members: [] } former"))
        {
            Test = "RangeAcrossMoveTests.During_a_catch_up_a_scan_needs_a_majority_of_the_former_owners_too",
        },
        new(
            "one-refill-for-two-losses",
            "An earlier refill counts for a second loss of the data",
            new Edit(
                "src/KvNode/Repair/Watermarks/WatermarkSheet.cs",
                "Refilled[partition] == loss",
                "Refilled[partition] != 0"))
        {
            Test = "WatermarkSheetTests.A_refill_makes_up_only_for_its_own_loss",
        },
        new(
            "only-first-report-kept",
            "A node keeps only a peer's first report of each run, and so misses a rollback within that run",
            new Edit(
                "src/KvNode/History/RollbackDetector.cs",
                "&& !PositionOf(known).IsBefore(PositionOf(progress));",
                ";"))
        {
            Test = "RollbackDetectorTests.A_later_report_of_the_same_run_replaces_the_first",
        },
    ];
}
