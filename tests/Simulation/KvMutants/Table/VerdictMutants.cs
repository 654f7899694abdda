namespace KvMutants.Table;

/// <summary>Bugs by which the ring's verdict does not follow what clients get.</summary>
internal static class VerdictMutants
{
    private const string Rules = "src/KvNode/Requests/OutcomeRules.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Audited(
            "refusals-not-counted",
            "A node does not count the requests that it refuses while it is not ready",
            new Edit("src/KvNode/Hosting/FrontRefusals.cs", "&& HasFault)", "&& !HasFault)"),
            faults: "farclock",
            says: "have mostly failed"),
        Audited(
            "withdrawal-never-ends",
            "A node whose requests have mostly failed keeps that fault for ever",
            new Edit("src/KvNode/Health/Results/Withdrawal.cs", ">= Pause + Trial", ">= Pause + (1000 * Trial)"),
            faults: "network",
            says: "no fault in the last minute"),
        Audited(
            "failed-lookup-not-reported",
            "A replica tells only the asker of a failed lookup, and the quorum hides it",
            new Edit(
                "src/KvNode/Storage/Errors/MonitoredTable.cs", "Errors.Report(e, new FailedLookup(key));", "_ = e;"),
            faults: "disk",
            says: "unable to read some keys"),
        Audited(
            "short-timeout-blames-the-ring",
            "A client with a short timeout makes a sound ring degraded",
            new Edit(Rules, " && HasUsualTime(request, deadline)", ""),
            faults: "none",
            says: "no fault in the last minute"),
    ];

    private static Mutant Audited(string name, string wrong, Edit edit, string faults, string says) =>
        new(name, wrong, edit) { Options = $"--health --nodes 3 --faults {faults}", Says = says, Limit = 20 };
}
