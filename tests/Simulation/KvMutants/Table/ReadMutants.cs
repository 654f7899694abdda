namespace KvMutants.Table;

/// <summary>Bugs of who counts the answers to a read.</summary>
internal static class ReadMutants
{
    private const string Quorum = "src/KvNode/Requests/Reads/ReadQuorum.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "write-back-skipped",
            "A quorum read returns an entry that one replica holds, without a write-back",
            new Edit(
                "src/KvNode/Requests/Reads/PlainRead.cs",
                "WriteBack(replica, _quorum.Newest!);",
                "_quorum = _quorum.Add(replica, new Journaled(_quorum.Newest!.Version));"))
        {
            Limit = 10,
        },
        new(
            "answered-before-the-write-back",
            "A quorum read answers before enough replicas hold its result",
            new Edit(Quorum, "(!Quorum.IsMajority || HoldersOf(Newest) >= Quorum.Ack)", "true"))
        {
            Limit = 30,
        },
        new(
            "read-asks-one-fewer",
            "A read answers with one reply too few",
            new Edit(
                Quorum,
                ": this(quorum, answered: false,",
                ": this(quorum with { Ack = Math.Max(1, quorum.Ack - 1) }, answered: false,"))
        {
            Limit = 10,
        },
        new(
            "first-answer-wins",
            "A read returns the first replica's entry, not the newest",
            new Edit(
                Quorum,
                "newest = Entry.Merge(newest, _replicas[replica].Entry);",
                "newest ??= _replicas[replica].Entry;"))
        {
            Limit = 10,
        },
        new(
            "any-version-confirmed",
            "A replica confirms the version that a read names, whichever one its cache has",
            new Edit(
                "src/KvNode/Replica/Partitions/Decider.cs",
                "CachedVersion(read.Key) == read.Known",
                "CachedVersion(read.Key) != Version.None"))
        {
            Limit = 30,
        },
        new(
            "merge-takes-the-older",
            "Of two entries of a key the older one survives",
            new Edit(
                "src/KvMessages/Entry.cs",
                "left is not null && left.Supersedes(right) ? left",
                "left is not null && right?.Supersedes(left) != false ? left"))
        {
            Limit = 10,
        },
    ];
}
