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
        new(
            "written-on-newest-promise",
            "A ballot writes on an entry of a minority, unless its request has an attempt",
            new Edit(
                "src/KvNode/Ballots/BallotQuorum.cs",
                "if (_isFirm && _fate == Fate.Dead",
                "if ((_isFirm || !Attempt.Exists) && _fate == Fate.Dead")),
        new(
            "doubt-counts-as-dead",
            "An attempt is called dead although silent or forgetful replicas may have shown it",
            new Edit("src/KvNode/Ballots/Attempt.cs", "shownBy + inDoubt < majority", "inDoubt < owners.Count")),
        new(
            "leading-counts-as-applied",
            "An attempt that is the newest entry is acknowledged before a majority has it",
            new Edit("src/KvNode/Ballots/Attempt.cs", "return Fate.Leading;", "return Fate.Applied;"))
        {
            // It acts only if the lift that follows misses its majority too.
            Options = "--nodes 3 --ambushes true --storms true --faults crash,network",
            HasConditions = true,
            Limit = 60,
        },
        new(
            "refused-by-earlier-read",
            "A queued write is refused by a read or ballot that began before it arrived",
            new Edit("src/KvNode/Ballots/Observation.cs", "if (number > Arrivals)", "if (number < 0)")),
        new(
            "views-read-joined-late",
            "A transaction shares a read of the views that began before its intents were written",
            new Edit(
                "src/KvNode/Transactions/SharedRead.cs",
                "reply =>",
                "reply => { lock (_lock) { sharers.AddRange(_next); _next = []; } Pass(reply); }); "
                    + "void Pass(ClientReply reply)"),
            new Edit("src/KvNode/Transactions/SharedRead.cs", "        });", "        }")),
        new(
            "wound-not-recorded",
            "An older transaction removes a younger one's intent without aborting it",
            new Edit(
                "src/KvNode/Transactions/Rules/Outcomes.cs",
                "else if (await TryAbortAsync(",
                "else if (maxDelay == MaxDelay.None || await TryAbortAsync(")),
    ];
}
