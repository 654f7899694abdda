namespace KvMutants.Table;

/// <summary>Bugs in the admission of requests.</summary>
internal static class OverloadMutants
{
    private const string Folder = "src/KvHttp/Load/";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Flooded(
            "window-ignores-latency",
            "A window has its largest size, however late the answers are",
            new Edit(Folder + "FairWindow.cs", "_size?.Current ?? limits.MaxSize", "limits.MaxSize"),
            says: "useful work"),
        Flooded(
            "clients-share-one-flow",
            "A modest client waits in the same line as a flood",
            new Edit(Folder + "FairWindow.cs", "(client, work.IsLarge, work.HasBallots,", "(\"\", false, false,"),
            says: "of its writes"),
        Flooded(
            "late-write-called-refused",
            "A write that has missed its deadline is answered as if it had not been admitted",
            new Edit(
                Folder + "FairWindows.cs", "if (reply is Found or NotFound)",
                "if (reply is NotEnoughReplicas) return Queue.Overloaded; if (reply is Found or NotFound)"),
            says: "a refused write was applied"),
        new(
            "prompt-replicas-wait-for-slow-ones",
            "A request with a healthy majority queues behind those that wait for slow disks",
            new Edit(Folder + "WindowGroup.cs", "WaitOf(work.Target) >= promptWait", "work.Cost > 0"))
        {
            Options = "--laggards true", Says = "no progress", Limit = 5,
        },
    ];

    private static Mutant Flooded(string name, string wrong, Edit edit, string says) =>
        new(name, wrong, edit) { Options = "--overload --nodes 3 --flood plain", Says = says, Limit = 15 };
}
