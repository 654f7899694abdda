namespace KvMutants.Table;

/// <summary>Bugs in what a listing makes of the entries that nodes leave out, and of slow nodes.</summary>
internal static class ListingMutants
{
    private const string Merge = "src/KvNode/Ranges/RangeMerge.cs";
    private const string Source = "src/KvNode/Ranges/MergeSource.cs";
    private const string Wait = "src/KvNode/Ranges/PageWait.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "omitted-tombstone-hides-nothing",
            "A listing shows a value without asking the replica that has left out the key's tombstone",
            new Edit(Source, "DeadBefore?.Contains(key.Partition) == true", "DeadBefore?.Bits.IsEmpty == true"))
        {
            Test = "FilteredListingTests.A_tombstone_amid_a_run_hides_the_value_of_another_replica",
        },
        new(
            "cut-folder-taken-as-read",
            "A listing does not ask for the rest of a folder whose first keys prove deleted",
            new Edit(Source, "with { IsCut = true }", "with { IsCut = false }"))
        {
            Test = "FilteredListingTests.A_folder_is_judged_by_all_its_keys_if_its_first_ones_prove_deleted",
        },
        new(
            "folder-ends-at-its-first-key",
            "A listing goes on behind a folder's first key, and shows the folder again",
            new Edit(Merge, "var last = folder is null ? key : FolderRule.LastIn(folder);", "var last = key;"))
        {
            Says = "twice",
            Limit = 20,
        },
        new(
            "slow-majority-left-behind",
            "A range goes on without its slow nodes, though the others are no majority",
            new Edit(Wait, "(State.Asked)) && areEnough(IsMerged))", "(State.Asked)))"))
        {
            Test = "PageWaitTests.Slow_nodes_are_waited_for_while_the_others_are_too_few",
        },
        new(
            "slow-node-never-recalled",
            "A range that has left a slow node behind goes on with a minority when another node fails",
            new Edit(Wait, "canRecall && !areEnough(IsMerged) ? Step.Recall : Step.GoOn", "Step.GoOn"))
        {
            Test = "PageWaitTests.A_node_that_was_left_behind_is_recalled_when_another_fails",
        },
        new(
            "recalled-node-repeats-keys",
            "A node that a range recalls goes on where it was left behind, so that keys are shown twice",
            new Edit(Source, "(_isLastPage, Next, IncludesNext) = (false, null, false);", "_isLastPage = false;"))
        {
            Test = "RangeMergeTests.A_node_that_is_taken_back_has_no_position_and_is_waited_for",
        },
    ];
}
