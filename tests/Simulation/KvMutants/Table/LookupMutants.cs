namespace KvMutants.Table;

/// <summary>Bugs in how a replica waits for a row from the disk.</summary>
internal static class LookupMutants
{
    private const string Partition = "src/KvNode/Replica/Partitions/PartitionReplica.cs";
    private const string Decider = "src/KvNode/Replica/Partitions/Decider.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "late-request-shares-a-lookup",
            "A request gets a row that was read before it came",
            new Edit(Partition, "_behindLookup.Add(request, asker);", "lookup.Add(request, asker);"))
        {
            Test = "DiskLookupTests.A_request_does_not_share_a_lookup_that_began_before_it",
        },
        new(
            "request-overtakes-a-lookup",
            "A request is answered from the cache while a lookup of its key brings an older row",
            new Edit(
                Partition,
                "if (row is null && LookupOf(request.Key) is { } lookup)",
                "if (row is null && LookupOf(request.Key) is { } lookup && !(request is ReadReplica read "
                + "&& read.Known != Version.None && _store.State.CachedVersion(read.Key) == read.Known))"))
        {
            Test = "DiskLookupTests.Nothing_is_promised_about_a_version_that_a_lookup_is_about_to_show",
        },
        new(
            "commit-ends-during-a-lookup",
            "A replica forgets a committed write that a lookup of its key has missed",
            new Edit(Partition, "is { IsStarted: true } lookup)", "is { IsStarted: true } lookup && news is Key)"))
        {
            Test = "DiskLookupTests.A_commit_during_a_lookup_still_holds_back_an_older_write",
        },
        new(
            "promise-read-after-the-row",
            "A row from the disk is judged by the promise that is open when it arrives",
            new Edit(Decider, "held, row.Promise,", "held, store.Promises.Of(request.Key)?.Ballot ?? default,"))
        {
            Test = "DiskLookupTests.A_promise_that_is_closed_during_a_lookup_does_not_uncover_the_old_row",
        },
    ];
}
