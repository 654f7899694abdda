namespace KvMutants.Table;

/// <summary>Bugs that harm a client only after a second rare event. The replicas' ledgers show them at once.</summary>
internal static class LedgerMutants
{
    private const string Journal = "src/KvNode/Replica/Journaling/Journal.cs";
    private const string Apply = "if (!TryApply(writes, group.Entries, sequenceNr))";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "failed-replica-holds-nothing",
            "A write that all replicas have failed is called not applied",
            new Edit(
                "src/KvNode/Requests/Writes/WriteAnswers.cs",
                "is not (Superseded or NotAsked));",
                "is not (Superseded or NotAsked or ReplicaFailed));"))
        {
            Says = "but a journal holds it",
            Limit = 20,
        },
        new(
            "write-back-not-awaited",
            "A quorum read answers once it has sent its write-back",
            new Edit(
                "src/KvNode/Requests/Reads/ReadQuorum.cs",
                "holders += replica.State == ReadSlot.Stage.Holds &&",
                "holders += replica.State is ReadSlot.Stage.Holds or ReadSlot.Stage.WritingBack &&"))
        {
            Says = "no majority of the key's owners has shown",
            Limit = 20,
        },
        new(
            "promise-trimmed-before-its-repeat",
            "A trim takes an open promise before the journal has committed it again",
            new Edit(
                "src/KvNode/Replica/Journaling/JournalRules.cs",
                "kept.Min(promise => promise.SequenceNr) - 1,",
                "sequenceNr,"))
        {
            Says = "trims its open promise",
            HasConditions = true,
            Limit = 20,
        },
        new(
            "acknowledged-before-applied",
            "The journal tells the partitions of a commit before it applies that to the state",
            new Edit(Journal, "ofReplica.Key.Tell(new CommittedWrites([.. ofReplica]), Self);", "_ = ofReplica;"),
            new Edit(Journal, Apply, $"writes.ForEach(one => one.Replica.Tell(new CommittedWrites([one])));\n{Apply}"))
        {
            Options = "--faults lag",
            Says = "before reads can see it",
            Limit = 20,
        },
    ];
}
