namespace KvMutants.Table;

/// <summary>Bugs in what a listing makes of the entries that nodes leave out.</summary>
internal static class ListingMutants
{
    private const string Merge = "src/KvNode/Ranges/RangeMerge.cs";
    private const string Source = "src/KvNode/Ranges/MergeSource.cs";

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
    ];
}
