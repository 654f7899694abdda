namespace KvMutants.Table;

/// <summary>Bugs of increments. Each is named after the rule that it breaks.</summary>
internal static class IncrementMutants
{
    private const string Folder = "src/KvNode/Ballots/";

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
            new Edit(Folder + "KeyTurns.cs", "return !turn.IsTaken;", "return true;"))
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
    ];
}
