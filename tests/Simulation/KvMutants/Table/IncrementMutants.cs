namespace KvMutants.Table;

/// <summary>Bugs of increments and expiry changes. Each is named after the rule that it breaks.</summary>
internal static class IncrementMutants
{
    private const string Folder = "src/KvNode/Ballots/";
    private const string Expire = "src/KvMessages/Client/ExpireEntity.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "group-shares-the-fate",
            "The members of an attempt with an unknown outcome are added again",
            new Edit(
                Folder + "IncrementGroup.cs",
                "if (Put is null)",
                "if (Put is null || outcome is NotEnoughReplicas)"),
            new Edit(
                Folder + "IncrementGroup.cs",
                "Put is not null || member.Number <= arrivals",
                "outcome is not NotEnoughReplicas && (Put is not null || member.Number <= arrivals)"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--nodes 3 --faults crash,network,disk --fault-interval 2 --round-trip 80 --clients 1 --rate 1",
            Says = "no order explains",
            Limit = 40,
        },
        new(
            "taken-is-unknown",
            "A member whose deadline passes during the attempt is told that it was not applied",
            new Edit(Folder + "KeyQueues.cs", "return !turn.IsTaken;", "return true;"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--nodes 3 --faults partition,pause --round-trip 80 --clients 1 --rate 1",
            Says = "no order explains",
            Limit = 40,
        },
        new(
            "last-sum-gets-the-tag",
            "Every member of a group gets the tag of its entry",
            new Edit(Folder + "Sums.cs", "index == _last ? written.Version : null", "written.Version"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--faults none",
            Limit = 3,
        },
        new(
            "sum-keeps-the-expiry",
            "An increment replaces the counter's expiry",
            new Edit(Folder + "Sums.cs", "KeepsExpiry = true", "KeepsExpiry = false"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--faults none",
            Limit = 3,
        },
        new(
            "bounds-are-judged-in-turn",
            "Each member of a group is judged by the value before the group",
            new Edit(
                Folder + "Sums.cs",
                "Counter.Refusal(value, increment)",
                "Counter.Refusal(increment.Bounds is null ? value : Counter.Read(live), increment)"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--faults none",
            Says = "no order explains",
            Limit = 10,
        },
        new(
            "bound-needs-a-later-read",
            "An increment is refused by a read that began before it arrived",
            new Edit(Folder + "Observation.cs", "if (number > Arrivals)", "if (number > Arrivals && Sum is null)"))
        {
            Test = "BoundTests.A_read_refuses_only_the_increments_that_were_queued_when_it_began",
        },
        new(
            "expiry-change-keeps-the-value",
            "An expiry change loses the value's first byte",
            new Edit(Expire, "live.Value, null)", "live.Value[Math.Min(1, live.Value.Length)..], null)"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--faults none",
            Says = "no order explains",
            Limit = 5,
        },
        new(
            "expiry-change-sets-the-expiry",
            "An expiry change cannot remove the expiry",
            new Edit(Expire, "live.Value, null)", "live.Value, live.ExpiresAt)"))
        {
            HasConditions = true,
            HasIncrements = true,
            Options = "--faults none",
            Says = "no order explains",
            Limit = 20,
        },
    ];
}
