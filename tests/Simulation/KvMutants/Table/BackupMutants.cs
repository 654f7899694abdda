namespace KvMutants.Table;

/// <summary>Bugs by which a point of a continuous backup lacks a write, or splits a transaction.</summary>
internal static class BackupMutants
{
    private const string Folder = "src/KvNode/Watches/";
    private const string Page = "src/KvNode/Transactions/Rules/ViewPage.cs";
    private const string SentKeys =
        "FollowerStreamTests.After_a_reset_only_the_keys_that_a_snapshot_could_get_wrong_are_sent";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Simulated(
            "cut-before-the-barrier",
            "A cut is sent without the polls that began after its view opened",
            new Edit(Folder + "PrefixStream.cs", "Sources.RaiseBarrier();", "")),
        Simulated(
            "cut-dated-when-sent",
            "A cut claims the time of its sending, not one before its view opened",
            new Edit(Folder + "Cuts.cs", "Math.Min(cut.CompleteUntil,", "Math.Max(cut.CompleteUntil,")),
        Simulated(
            "images-lack-absent-keys",
            "A page of images leaves out the keys that a later transaction has created",
            new Edit(Page, "if (!saved.IsTombstone || _imagesOnly)", "if (!saved.IsTombstone)")),
        Simulated(
            "images-lack-values",
            "A page of images leaves out the values that a later transaction has replaced",
            new Edit(Page, "Select(Images.Read)", "Select(Images.Read).Where(one => one.IsTombstone || !_imagesOnly)")),
        new(
            "saved-intent-unread",
            "A follower's stream leaves an intent from before its cursors to the snapshot",
            new Edit(Folder + "ListingBackfill.cs", "newest.Intent is null && ", ""))
        {
            Test = SentKeys,
        },
        new(
            "saved-minority-unread",
            "A follower's stream leaves a minority's write from before its cursors to the snapshot",
            new Edit(
                Folder + "ListingBackfill.cs", "holders.Count() >=", "holders.Count() + (_stream.IsSaved ? 1 : 0) >="))
        {
            Test = SentKeys,
        },
    ];

    private static Mutant Simulated(string name, string wrong, Edit edit) => new(name, wrong, edit)
    {
        HasWatches = true,
        HasTransactions = true,
        HasCrowds = true,
        Options = "--followers true --nodes 3 --faults none",
        Limit = 20,
    };
}
