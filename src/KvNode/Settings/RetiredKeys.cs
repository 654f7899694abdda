using Akka.Configuration;

namespace KvNode.Settings;

/// <summary>
/// Keys of former releases that have no meaning any more. A configuration may have them; one warning names them all.
/// </summary>
internal static class RetiredKeys
{
    private const string DoneBySqlite = "SQLite's own defaults are used";

    /// <summary>Each retired key or section, with an explanation.</summary>
    public static IReadOnlyDictionary<string, string> All { get; } = new Dictionary<string, string>
    {
        ["kv.storage.flush-share"] = "a flush takes the time that it needs",
        ["kv.storage.trim-concurrency"] = "a node has one journal",
        ["akka.persistence.journal.sql.write-cache-size"] = DoneBySqlite,
        ["akka.persistence.journal.sql.checkpoint-size"] = DoneBySqlite,
        ["akka.persistence.journal.sql.synchronous"] = "kv.storage.durability decides",
        ["akka.persistence.snapshot-store.sql"] = "the state in kv.node.data stands for snapshots",
    };

    /// <summary>One line for each retired key in the configuration.</summary>
    public static IReadOnlyList<string> In(Config config) =>
        [.. All.Where(key => config.HasPath(key.Key)).Select(key => $"{key.Key}: {key.Value}")];
}
