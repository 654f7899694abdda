namespace KvMutants.Table;

/// <summary>Bugs that give no wrong answer, but stall, refuse or start over without need.</summary>
internal static class ProgressMutants
{
    private const string Folder = "src/KvNode/";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "slow-writer-outbid",
            "Replicas close a promise after a fixed wait, although its coordinator is at work",
            new Edit(Folder + "Replica/Claim.cs", "IsEnding || now < Deadline", "false"))
        {
            HasConditions = true,
            IsCalm = true,
            Options = "--nodes 3 --faults none --round-trip 600",
            Says = "no progress",
            Limit = 10,
        },
        new(
            "no-copy-taken-for-absent",
            "A node without a copy takes a held lease for free, so its waiters start ballots",
            new Edit(
                Folder + "Ballots/BallotContext.cs",
                "!IsOwnerIn(ring, key) || !IsOwnerIn(ring.Former ?? ring, key)",
                "false"))
        {
            HasConditions = true,
            IsCalm = true,
            Options = "--nodes 5",
            Says = "a waiter has started a ballot",
            Limit = 5,
        },
        new(
            "reset-after-a-restart",
            "A stream never follows a restarted node again, so the next fault resets it",
            new Edit(
                Folder + "Watches/Backfill.cs",
                "MustReset = !_isCopyEmpty && !copy.CanBeMended(_sources, _sources.IsUp);",
                "if (_sources.IsCovered) return null; MustReset = !_isCopyEmpty;"))
        {
            HasWatches = true,
            IsCalm = true,
            Options = "--faults crash,pause --set kv.watch.log-size=16MiB --set kv.watch.linger=60s",
            Says = "a prompt watcher was reset",
            Limit = 25,
        },
    ];
}
