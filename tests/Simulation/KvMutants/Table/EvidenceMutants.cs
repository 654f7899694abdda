namespace KvMutants.Table;

/// <summary>Decisions that lack their evidence. The default mix finds them without waiting for harm.</summary>
internal static class EvidenceMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "restamped-one-denial-short",
            "A write is restamped while a majority could still show its first version",
            new Edit("src/KvNode/Requests/Writes/WriteQuorum.cs", "if (lacking <= 0)", "if (lacking <= 1)")),
        new(
            "amended-on-one-promise",
            "A transaction's ballot writes once a single replica has promised",
            new Edit(
                "src/KvNode/Ballots/BallotQuorum.cs",
                "if (!acceptors.IsMajority(position => _promises[position] is Promised))",
                "if (!acceptors.IsMajority(position => _promises[position] is Promised)"
                    + " && (Amendment is null || !_promises.OfType<Promised>().Any()))")),
        new(
            "batched-write-needs-one",
            "A write in a batch is acknowledged by a single replica",
            new Edit(
                "src/KvNode/Hosting/Coordinators.cs",
                "PrepareWrite(write.Request,",
                "PrepareWrite(write.Request.NeedsBallot ? write.Request"
                    + " : write.Request with { Given = null, Quorum = new(1, write.Request.Quorum.From) },")),
        new(
            "range-covers-one-partition",
            "A range goes on without a node if the first partition can spare it",
            new Edit("src/KvNode/Ranges/RangeCoverage.cs", "partition < Key.Partitions", "partition < 1")),
        new(
            "range-takes-first-copy",
            "A range shows the first node's entry of a key, and not the newest",
            new Edit("src/KvNode/Ranges/RangeMerge.cs", " || (order == 0 && source.Supersedes(holder!))", "")),
        new(
            "read-key-looked-at-once",
            "A transaction does not read again the keys that it only reads",
            new Edit(
                "src/KvNode/Transactions/Rules/TransactionAttempt.cs",
                "(key.Entry, await Reader.GetAsync(key.Key, _intent));",
                "(key.Entry, key.Entry);")),
        new(
            "confirmation-not-recorded",
            "A replica does not count a version as shown that it confirms from its cache",
            new Edit("src/KvNode/Replica/Partitions/ReplicaRules.cs", "state.Show(key, known);", "")),
    ];
}
