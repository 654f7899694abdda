namespace KvMutants.Table;

/// <summary>Bugs of a partition's replica.</summary>
internal static class ReplicaMutants
{
    private const string Partition = "src/KvNode/Replica/Partitions/PartitionReplica.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "acknowledged-before-committed",
            "A replica acknowledges a write before its journal has committed it",
            new Edit(
                Partition,
                "_store.Journal.Tell(write, Self);",
                "_store.Journal.Tell(write, Self); asker.Tell(new Journaled(entry.Version), Self);"))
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
    ];
}
