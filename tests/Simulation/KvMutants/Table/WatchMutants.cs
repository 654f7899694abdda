namespace KvMutants.Table;

/// <summary>Bugs by which a watcher misses a change.</summary>
internal static class WatchMutants
{
    private const string Folder = "src/KvNode/Watches/";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "read-before-the-cursor",
            "A long poll relies on a read from before it had its cursors",
            new Edit(Folder + "LongPoll.cs", "Add(source, DirtyKey.Unknown(_request.Key));", ""))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults none --clients 4 --rate 2",
            Limit = 30,
        },
        new(
            "listed-before-the-cursor",
            "A stream follows the logs only from the end of its listing on",
            new Edit(
                Folder + "PrefixStream.cs",
                "IsNews(Change change) =>",
                "IsNews(Change change) => _backfill is not { GoesFirst: true } &&"))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults none --set kv.range.scan-limit=5",
            Limit = 10,
        },
        new(
            "read-without-the-reporter",
            "A watch reads a reported key from any majority, which may not have the write yet",
            new Edit(Folder + "DirtyKey.cs", "?.Needs(report.Change) == true", " is { Node: < 0 }"))
        {
            // Too rare for the simulation: the read must come between two replicas' commits, and the second replica
            // must have lost its cursor.
            Test = "PrefixStreamTests.A_read_includes_the_only_node_that_has_reported_the_write",
        },
        new(
            "gap-overlooked",
            "A watch goes on with a node whose log has lost changes",
            new Edit(Folder + "ChangeFeed.cs", "Gaps++;", "Gaps = 0;"))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults crash,pause,partition --set kv.watch.log-size=1KiB",
            Limit = 10,
        },
        new(
            "gap-overlooked-on-resume",
            "A stream resumes although a log no longer has its token's position",
            new Edit(Folder + "LogBackfill.cs", "Changes { IsGap: false } page", "Changes page"))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults none --set kv.watch.log-size=2KiB",
            Limit = 10,
        },
    ];
}
