using Akka.Configuration;

namespace KvNode.Settings;

/// <summary>
/// Keys of earlier releases that no longer have an effect. They are accepted; one warning names them all.
/// </summary>
internal static class RetiredKeys
{
    private const string DoneBySqlite = "SQLite's defaults apply";
    private const string OwnShutdown = "the node runs its own shutdown; see kv.shutdown";

    /// <summary>Each retired key or section, with an explanation.</summary>
    public static IReadOnlyDictionary<string, string> All { get; } = new Dictionary<string, string>
    {
        ["kv.storage.flush-share"] = "flushes are no longer throttled",
        ["kv.storage.trim-concurrency"] = "a node has a single journal",
        ["akka.actor.request-dispatcher"] = "requests run on the default dispatcher",
        ["akka.persistence.journal.sql.write-cache-size"] = DoneBySqlite,
        ["akka.persistence.journal.sql.checkpoint-size"] = DoneBySqlite,
        ["akka.persistence.journal.sql.synchronous"] = "use kv.storage.durability",
        ["akka.persistence.snapshot-store.sql"] = "the state in kv.node.data replaces snapshots",
    };

    /// <summary>Keys of Akka.NET that the node sets itself, whatever the configuration says.</summary>
    private static IReadOnlyDictionary<string, string> Overruled { get; } = new Dictionary<string, string>
    {
        ["akka.logger-formatter"] = "the node's log templates have named placeholders",
        ["akka.actor.serialize-messages"] = "messages within a node have no wire format",
        ["akka.actor.range-dispatcher.dedicated-thread-pool.thread-count"] = "use kv.range.threads",
        ["akka.actor.background-dispatcher.nice"] = "use kv.storage.background-nice",
        ["akka.coordinated-shutdown.terminate-actor-system"] = OwnShutdown,
        ["akka.coordinated-shutdown.run-by-actor-system-terminate"] = OwnShutdown,
        ["akka.coordinated-shutdown.run-by-clr-shutdown-hook"] = OwnShutdown,
        ["akka.coordinated-shutdown.exit-clr"] = OwnShutdown,
    };

    /// <summary>One line for each retired key in the configuration, and each overruled one that was changed.</summary>
    public static IReadOnlyList<string> In(Config config) =>
    [
        .. All.Where(key => config.HasPath(key.Key))
            .Concat(Overruled.Where(key => config.GetString(key.Key) != ConfigLayers.Reference.GetString(key.Key)))
            .Select(key => $"{key.Key}: {key.Value}"),
    ];
}
