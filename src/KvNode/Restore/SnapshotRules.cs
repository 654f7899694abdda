using System.Text;

namespace KvNode.Restore;

/// <summary>
/// The rules for founding a ring from a snapshot. A loaded entry has a higher version than the writes that were made
/// while the snapshot was saved, and may have been deleted since. So it must reach no ring but the one that it founds.
/// <see cref="SnapshotVote"/> decides which ring that is, and docs/design/repair.md has the argument.
/// </summary>
internal static class SnapshotRules
{
    /// <summary>How long a founder waits for its clock to pass the snapshot's last write.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);

    /// <summary>Low versions lie in the first 199 days of 1970.</summary>
    private const long LowMilliseconds = 1L << 34;

    /// <summary>What a founder with an empty folder does with its snapshot.</summary>
    /// <param name="configured">The ring that the founder would begin.</param>
    /// <param name="found">The ring of the first node that has answered; null if none has.</param>
    /// <param name="joinsAnyRing"><c>kv.ring.found-together</c>.</param>
    public static LoadChoice Choose(RingState configured, string address, RingState? found, bool joinsAnyRing)
    {
        if (found is null)
            return LoadChoice.Load;
        if (configured.WhyForeign(found) is null)
            return found.Find(address) is { First: 0, IsDead: false } ? LoadChoice.Load : LoadChoice.StartEmpty;
        // A founder with other peers has no ring yet. The two report each other once both run.
        if (found is { Identity: 0, HasChanged: false })
            return LoadChoice.Load;
        return joinsAnyRing || found.Find(address) is not null ? LoadChoice.StartEmpty : LoadChoice.Refuse;
    }

    /// <summary>
    /// The version of every loaded entry. It depends on no clock, so all founders choose the same one, and their hash
    /// trees agree. No founder has its ordinal.
    /// </summary>
    /// <param name="lastWrite">The time in the snapshot's highest version, in Unix milliseconds.</param>
    public static Version VersionOf(long lastWrite) => Version.Of(lastWrite + 1, Version.MaxField, Version.MaxField);

    /// <summary>
    /// The version with <c>--allow-lower-tokens</c>, where the last write may lie so far ahead that no new write could
    /// beat it. It has 44 bits of the id's hash, so that an ETag from another snapshot's ring does not match.
    /// </summary>
    public static Version LowVersionOf(string id)
    {
        var bits = new Version(XxHash64.Hash(Encoding.UTF8.GetBytes(id)));
        return Version.Of(1 + bits.Milliseconds % LowMilliseconds, bits.Counter, Version.MaxField);
    }

    /// <summary>The partitions that a founder loads: its own, in a ring that has not applied zones yet.</summary>
    public static BackupShare ShareOf(RingState configured, string address, int copies)
    {
        var ring = HashRing.Of(configured);
        var owned = RingShares.OwnedBy(configured.Find(address)!.Member, ring, copies);
        return new BackupShare([.. ring.Members.Select(node => node.Address)], copies, [.. owned], NewMembers: null);
    }

    /// <summary>
    /// Describes a load as a backup. A release that knows no snapshots sees the backup of a ring of its own, and so
    /// merges it with no other.
    /// </summary>
    public static RestoredBackup AsBackup(string address, LoadedSnapshot snapshot, BackupShare share) =>
        new(address, Math.Max(1, XxHash64.Hash(Encoding.UTF8.GetBytes(NameOf(snapshot)))), share)
        {
            Time = new Version(snapshot.Version).Milliseconds,
            Snapshot = snapshot,
        };

    /// <summary>What has become of a node's loaded entries, now that it has this ring.</summary>
    public static LoadState StateOf(RestoreRecord? record, RingState ring, string address)
    {
        if (record is not { Backup.Snapshot: not null, IsMerged: false }
            || ring.Find(address) is not { IsDead: false })
            return LoadState.Usable;
        if (RestoreRules.IsFounding(ring, address) && !IsVoteVoid(record, ring))
            return LoadState.Usable;
        return record.IsApproved ? LoadState.StaleWithWrites : LoadState.Stale;
    }

    /// <summary>The founders that do not know yet that they have to fetch their share.</summary>
    public static string[] Unaware(RingState ring, IReadOnlyDictionary<string, RestoreRecord?> answers) =>
        [.. answers.Keys.Where(node => answers[node] is null && RestoreRules.IsFounding(ring, node))];

    /// <summary>The snapshot, for a message. Founders agree on a snapshot if these names are equal.</summary>
    public static string NameOf(LoadedSnapshot snapshot) => $"the snapshot {snapshot.Id}"
        + (snapshot.Version == LowVersionOf(snapshot.Id).Value ? " with --allow-lower-tokens" : "");

    /// <summary>
    /// Whether a voter was an emptied member of an older ring, and so had no vote. A voter that loses its folder later
    /// keeps its first incarnation.
    /// </summary>
    private static bool IsVoteVoid(RestoreRecord record, RingState ring) => record.Voters is { } voters
        && ring.Nodes.Take(ring.Founders).Any(
            node => node.First > 0 && node.First < voters.GetValueOrDefault(node.Address));
}

internal enum LoadChoice
{
    /// <summary>No ring seems to exist, or the ring still waits for this founder.</summary>
    Load,

    /// <summary>The ring exists, and gives the node its data.</summary>
    StartEmpty,

    /// <summary>The peers run a ring that this node is not part of.</summary>
    Refuse,
}

internal enum LoadState
{
    /// <summary>The node has loaded nothing, is founding its ring, or has founded it.</summary>
    Usable,

    /// <summary>The ring is older than the load. No other node has seen the entries, so they are dropped.</summary>
    Stale,

    /// <summary>The same, but the node was approved, and may have taken writes. An operator has to decide.</summary>
    StaleWithWrites,
}
