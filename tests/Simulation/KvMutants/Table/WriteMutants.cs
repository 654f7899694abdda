namespace KvMutants.Table;

/// <summary>Bugs of who counts the answers to a write.</summary>
internal static class WriteMutants
{
    private const string Quorum = "src/KvNode/Requests/Writes/WriteQuorum.cs";
    private const string Write = "src/KvNode/Requests/Writes/PlainWrite.cs";
    private const string Ask = "src/KvNode/Requests/Asks/ReplicaAsk.cs";
    private const string OpenAsks = "src/KvNode/Peers/Links/OpenAsks.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "write-acknowledged-by-one-fewer",
            "A write is acknowledged with one replica too few",
            new Edit(Quorum, "if (Acks >= Quorum.Ack)", "if (Acks >= Quorum.Ack - 1)"))
        {
            Limit = 30,
        },
        new(
            "superseded-write-acknowledged",
            "A write that replicas refuse as superseded is acknowledged without restamping",
            new Edit(
                Write,
                "BeginRound(StampedAnew(version));",
                "Answer(new Written(version, _quorum.Quorum.Ack, _quorum.Quorum.From));"))
        {
            Limit = 70,
        },
        new(
            "superseded-counts-as-acknowledgement",
            "A replica that holds a newer entry counts as an acknowledgement",
            new Edit(Quorum, "Quorum.IsMajority && Accepted >= Majority ? Accepted", "Quorum.IsMajority ? Accepted"))
        {
            Limit = 40,
        },
        new(
            "failure-counts-as-acknowledgement",
            "A failed replica counts as an acknowledgement",
            new Edit(Quorum, "Count<NotReplaced>()", "Count<NotReplaced>() + _answers.Count<ReplicaFailed>()"))
        {
            Limit = 20,
        },
        new(
            "duplicate-acknowledgement-counted-twice",
            "A duplicated acknowledgement counts twice",
            new Edit(OpenAsks, "_open.Remove(number, out var ask)", "_open.TryGetValue(number, out var ask)"),
            new Edit(Ask, "Context.Stop(Self);", "if (reply is not Journaled) Context.Stop(Self);"),
            new Edit(
                Quorum,
                "if (round != Round || _answers[replica] is not null)",
                """
                var free = Enumerable.Range(0, Quorum.From).FirstOrDefault(IsToBeAsked, -1);
                if (_answers[replica] is Journaled && free >= 0)
                    replica = free;
                if (round != Round || _answers[replica] is not null)
                """))
        {
            Options = "--nodes 4 --faults network --fault-interval 0.4 --hot-keys 2 --clients 12 --rate 20",
            Limit = 30,
        },
    ];
}
