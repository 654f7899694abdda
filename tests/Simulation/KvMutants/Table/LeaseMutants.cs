namespace KvMutants.Table;

/// <summary>Bugs that end a lease early, or let a write pass its deadline, when nodes are slow or suspended.</summary>
internal static class LeaseMutants
{
    private const string WriteClock = "src/KvNode/Requests/Writes/IWriteClock.cs";
    private const string Leases = "--leases true";
    private const string Missed = "has missed a value";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "parcels-without-time",
            "Parcels carry no ring time, so a node whose clocks have both stood still grants leases that have expired",
            new Edit("src/KvNode/Peers/Links/IParcelClock.cs", "ToldTime(ringName(), time)", "ToldTime(0, time)"))
        {
            Options = Leases,
            Limit = 10,
        },
        new(
            "no-wait-after-a-step",
            "A resumed node starts a time to live without new readings of its peers' clocks",
            new Edit(WriteClock, "=> write.IsTimed && IsInDoubt;", "=> false;"))
        {
            Options = Leases,
            Limit = 10,
        },
        new(
            "no-delay-after-a-jump",
            "A value that a jump of the clocks has expired counts as absent at once, while its holder works on",
            new Edit("src/KvNode/Ballots/EarlyExpiry.cs", "clock.TimeLeftOf(dead);", "TimeSpan.Zero;"))
        {
            Options = Leases,
            Says = "two holders",
            Limit = 10,
        },
        new(
            "sweep-follows-a-jump-at-once",
            "The sweep removes a value that a jump has expired, and with it the reason to delay a rival",
            new Edit("src/KvNode/Clock/ExpiryClock.cs", "clock.Jumps.TimeWithout(clock.Steady, Offset) ?? now", "now"))
        {
            Test = "EarlyExpiryTests.The_delay_and_that_of_the_sweep_end_after_a_minute",
        },
        new(
            "step-checked-by-nobody",
            "A resumed node whose connections were closed trusts its ring time before any peer is back",
            new Edit("src/KvNode/Clock/ClockPoll.cs", "(read > 0 && read ==", "(read =="))
        {
            Test = "PausedClockTests.The_doubt_lasts_while_no_peer_is_heard",
        },
        new(
            "deadline-without-the-peers-time",
            "A resumed node judges a deadline by its own ring time, and restamps a late write over a newer one",
            new Edit(WriteClock, "&& LatestTime > notAfter;", "&& ExpiryTime > notAfter;"))
        {
            Options = Leases,
            Says = "after its deadline",
            Limit = 80,
        },
        new(
            "read-judged-at-its-end",
            "A read judges expiry when its last answer arrives, and misses a value that was renewed meanwhile",
            new Edit("src/KvNode/Requests/Reads/PlainRead.cs", "Response(_judgedAt,", "Response(host.ExpiryTime,"))
        {
            Options = Leases,
            Says = Missed,
            Limit = 40,
        },
        new(
            "check-judged-at-its-end",
            "A transaction judges expiry when it has read a key, and its check fails on a lease that was renewed",
            new Edit(
                "src/KvNode/Transactions/Rules/TransactionKey.cs", "_knownAt = askedAt;",
                "_knownAt = Math.Max(askedAt, clock.ExpiryTime);"))
        {
            Options = Leases,
            Says = Missed,
            Limit = 40,
        },
        new(
            "refusal-by-a-value-that-just-expired",
            "A ballot refuses because its basis expired during the prepare, although that may have been renewed",
            new Edit("src/KvNode/Ballots/BallotQuorum.cs", "(!_isFirm || _hasJustExpired)", "!_isFirm"))
        {
            Test =
                "ConditionalWriteTests.A_value_that_expires_during_the_prepare_refuses_only_once_its_lift_is_accepted",
        },
    ];
}
