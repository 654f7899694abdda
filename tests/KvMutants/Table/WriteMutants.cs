namespace KvMutants.Table;

/// <summary>Bugs of who counts the answers to a write.</summary>
internal static class WriteMutants
{
    private const string Quorum = "src/KvNode/Requests/WriteQuorum.cs";
    private const string Coordinator = "src/KvNode/Requests/WriteCoordinator.cs";
    private const string Ask = "src/KvNode/Requests/ReplicaAsk.cs";
    private const string Link = "src/KvNode/Peers/Links/PeerLink.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "write-acknowledged-by-one-fewer",
            "A write is acknowledged when one replica fewer has it than was asked for",
            new Edit(Quorum, "if (Acks >= Quorum.Ack)", "if (Acks >= Quorum.Ack - 1)"))
        {
            Limit = 30,
        },
        new(
            "superseded-write-acknowledged",
            "A write that replicas refuse, since they hold something newer, is acknowledged without a new version",
            new Edit(
                Coordinator,
                "Begin(entry);",
                "Answer(new Written(entry.Version, _quorum.Quorum.Ack, _quorum.Quorum.From));"))
        {
            Limit = 70,
        },
        new(
            "superseded-counts-as-acknowledgement",
            "A replica that holds something newer counts as one that has taken the write",
            new Edit(Quorum, "Quorum.IsMajority && Accepted >= Majority ? Accepted", "Quorum.IsMajority ? Accepted"))
        {
            Limit = 40,
        },
        new(
            "failure-counts-as-acknowledgement",
            "A replica that has failed counts as one that has taken the write",
            new Edit(Quorum, "+ Count<NotReplaced>()", "+ Count<NotReplaced>() + Count<ReplicaFailed>()"))
        {
            Limit = 20,
        },
        new(
            "duplicate-acknowledgement-counted-twice",
            "An acknowledgement that the network delivers twice counts as those of two replicas",
            new Edit(Link, "_open.Remove(number, out var ask)", "_open.TryGetValue(number, out var ask)"),
            new Edit(Ask, "Context.Stop(Self);", "if (reply is not Journaled) Context.Stop(Self);"),
            new Edit(
                Quorum,
                "if (round != Round || _answers[replica] is not null)",
                """
                if (_answers[replica] is Journaled && Array.IndexOf(_answers, null) is var free and >= 0)
                    replica = free;
                if (round != Round || _answers[replica] is not null)
                """))
        {
            Options = "--nodes 4 --faults network --fault-interval 0.4 --hot-keys 2 --clients 12 --rate 20",
            Limit = 30,
        },
    ];
}
