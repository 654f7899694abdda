namespace KvMutants.Table;

/// <summary>Bugs by which a watcher misses a change, or is told something untrue.</summary>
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
        new(
            "guarantor-not-awaited",
            "A listing counts although the owner that vouches for it has not reported",
            new Edit(
                Folder + "Backfill.cs",
                "_listing.IsUseful && _drained.IsSupersetOf(_listing.Guarantors)",
                "true"))
        {
            Test = "BackfillTests.A_listing_is_void_if_its_guarantor_restarts_before_it_has_reported",
        },
        new(
            "collected-tombstone-overlooked",
            "A stream catches up by a listing although a deletion may have left no trace",
            new Edit(
                Folder + "ClientCopy.cs",
                "_synced.At - 1000L * _longestTtl > collectedBelow",
                "_synced.At is not null"))
        {
            Test = "BackfillTests.A_collected_tombstone_is_reported_by_one_owner_or_resets",
        },
        new(
            "dropped-keys-forgotten",
            "A stream with too many waiting keys drops them for good",
            new Edit(Folder + "PrefixStream.cs", "source.DeferWaiting();", "source.BeginRound();"))
        {
            Test = "WatchEdgeTests.Too_many_waiting_keys_are_left_in_the_logs",
        },
        new(
            "lifted-deletion-is-news",
            "A replica that first hears of a deletion by an intent reports that the key stays absent",
            new Edit(
                "src/KvNode/Replica/Partitions/ReplicaRules.cs",
                "held is { IsAbsence: true } && held.Tag == tag",
                "tag != Version.None"))
        {
            Test = "AbsentKeyTests.A_deletion_is_told_although_an_intent_has_replaced_its_tombstone",
        },
        new(
            "lost-majority-overlooked",
            "A stream goes on without a reset after a majority has lost its data",
            new Edit(Folder + "ClientCopy.cs", "Harmed().Count() >", "Harmed().Count() - 99 >"))
        {
            Test = "BackfillTests.Lost_disks_reset_only_if_they_are_a_majority",
        },
        new(
            "synced-dated-when-sent",
            "A synced claims the time of its sending, not that of the polls behind it",
            new Edit(Folder + "PrefixStream.cs", "{ At = at,", "{ At = Math.Max(at ?? 0, Host.RingTime),"))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults none",
            Limit = 10,
        },
        new(
            "expiry-told-early",
            "A stream takes a value for expired a second before its time",
            new Edit("src/KvNode/Replica/ExpiryReporter.cs", "Step(clock.Expiry.Now,", "Step(clock.Expiry.Now + 1000,"),
            new Edit(
                "src/KvNode/Requests/Reads/RunningRead.cs", "=> Replication.Clock.Expiry.Now;",
                "=> Replication.Clock.Expiry.Now + (_directed is null ? 0 : 1000);"))
        {
            HasWatches = true,
            Options = "--nodes 3 --faults none --expiry true",
            Limit = 10,
        },
    ];
}
