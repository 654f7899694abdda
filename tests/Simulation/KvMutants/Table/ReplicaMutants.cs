namespace KvMutants.Table;

/// <summary>Bugs of a partition's replica.</summary>
internal static class ReplicaMutants
{
    private const string Partition = "src/KvNode/Replica/Partitions/PartitionReplica.cs";
    private const string State = "src/KvNode/Replica/Partitions/ReplicaState.cs";
    private const string Admission = "src/KvNode/Replica/Journaling/JournalAdmission.cs";
    private const string Journal = "src/KvNode/Replica/Journaling/Journal.cs";
    private const string OneHotKey = "--nodes 3 --hot-keys 1 --clients 6 --rate 8";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "acknowledged-before-committed",
            "A replica acknowledges a write before its journal has committed it",
            new Edit(
                Partition,
                "outbox.Add(write);",
                "outbox.Add(write); asker.Tell(new Journaled(entry.Version), Self);"))
        {
            Options = "--nodes 1 --faults disk --hot-keys 1 --rate 20",
            Limit = 10,
        },
        new(
            "older-write-not-looked-up",
            "A write that may be older than the stored entry is journaled without a lookup",
            new Edit("src/KvNode/Replica/Partitions/ReplicaRules.cs", "state.IsNewest(entry) ?", "true ?"))
        {
            Limit = 40,
        },
        new(
            "write-back-recorded-late",
            "A write-back counts as shown only once the partition has heard of its commit",
            new Edit(State, "if (isShown || entry.IsLifted)", "if (entry.IsLifted)"))
        {
            Options = $"{OneHotKey} --faults lag --fault-interval 0.3",
            Says = "never shown",
            Limit = 20,
        },
        new(
            "confirmed-lift-loses-its-tag",
            "A lift that the cache confirms before the partition has heard of its commit is recorded without its tag",
            new Edit(State, "if (isShown || entry.IsLifted)", "if (isShown && !entry.IsLifted)"),
            new Edit(
                "src/KvNode/Replica/Partitions/ShownVersions.cs",
                "if (version <= bound)",
                "if (version <= bound || IsHeld(SlotOf(key, version)))"))
        {
            Options = "--nodes 3 --faults lag --fault-interval 0.2 --set kv.storage.entry-cache=64KiB",
            Says = "does not report",
            HasConditions = true,
            HasIncrements = true,
            Limit = 20,
        },
        new(
            "replay-overtakes-a-lookup",
            "The journal takes a write although a replay has stored a newer entry during its lookup",
            new Edit(Admission, "write.Recoveries < progress.Recoveries", "false"))
        {
            Options = $"{OneHotKey} --faults doubt,lag --fault-interval 0.5 --set kv.storage.entry-cache=0",
            Says = " commits ",
            Limit = 20,
        },
        new(
            "replacement-released-by-the-replay",
            "A key is read again after the replay, although its failed replacement may still land",
            new Edit(Journal, "_rules.OnRecovered();", "_rules.OnRecovered(); Refuse(_rules.TakeSettled());"))
        {
            Test = "LateCommitTests.A_version_is_not_read_while_its_replacement_may_still_land",
        },
        new(
            "refusal-forgets-earlier-writes",
            "A refused write makes its partition forget the key's earlier ones, and the journal checks no order",
            new Edit(State, "End(entry, isCommitted: false)", "End(entry, isCommitted: true)"),
            new Edit(Admission, "out var newer))", "out var newer) || true)"))
        {
            Options = $"{OneHotKey} --faults lag --fault-interval 0.3 --refusals journal",
            Says = "over the newer",
            Limit = 20,
        },
    ];
}
